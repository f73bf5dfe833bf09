/** What a member keeps on disk, and what a start does with it. This package itself touches no file. */
@NullMarked
package dev.binnacle.datadir;

import org.jspecify.annotations.NullMarked;
