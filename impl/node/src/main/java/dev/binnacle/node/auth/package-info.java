/** Orders the changes of users and roles, so that none is made with a token that has ended. */
@NullMarked
package dev.binnacle.node.auth;

import org.jspecify.annotations.NullMarked;
