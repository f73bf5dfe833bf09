/** The configuration of a member from flags, {@code ETCD_*} variables and the config file, as in etcd. */
@NullMarked
package dev.binnacle.config;

import org.jspecify.annotations.NullMarked;
