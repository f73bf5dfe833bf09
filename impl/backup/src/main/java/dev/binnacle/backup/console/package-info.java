/** What the commands that read a backup share: options, times as people type them, and progress. */
@NullMarked
package dev.binnacle.backup.console;

import org.jspecify.annotations.NullMarked;
