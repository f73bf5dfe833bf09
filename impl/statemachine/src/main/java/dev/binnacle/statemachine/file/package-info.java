/** Durable changes of files, and locks of directories. */
@NullMarked
package dev.binnacle.statemachine.file;

import org.jspecify.annotations.NullMarked;
