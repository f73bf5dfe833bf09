/** What a member keeps of its changes until they are in the backup. */
@NullMarked
package dev.binnacle.backup.journal;

import org.jspecify.annotations.NullMarked;
