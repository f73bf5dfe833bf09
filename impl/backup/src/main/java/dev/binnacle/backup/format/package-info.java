/** The names and the contents of the files of a backup. The README of the module describes the format. */
@NullMarked
package dev.binnacle.backup.format;

import org.jspecify.annotations.NullMarked;
