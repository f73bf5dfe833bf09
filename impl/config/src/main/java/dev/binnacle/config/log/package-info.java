/** The log in etcd's formats: one JSON object or one tab-separated line per event. */
@NullMarked
package dev.binnacle.config.log;

import org.jspecify.annotations.NullMarked;
