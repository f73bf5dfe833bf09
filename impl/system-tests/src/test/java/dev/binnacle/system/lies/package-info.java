/** A store that lies shows which fields of etcd's responses a campaign judges. */
@NullMarked
package dev.binnacle.system.lies;

import org.jspecify.annotations.NullMarked;
