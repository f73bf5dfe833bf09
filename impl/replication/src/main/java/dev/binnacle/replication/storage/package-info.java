/** What a start finds in the data dir, and how it opens, creates or replaces the files. */
@NullMarked
package dev.binnacle.replication.storage;

import org.jspecify.annotations.NullMarked;
