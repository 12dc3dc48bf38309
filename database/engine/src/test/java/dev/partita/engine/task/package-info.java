/** Tests of the task runner, mostly on a scheduler that the test drives. */
@NullMarked
package dev.partita.engine.task;

import org.jspecify.annotations.NullMarked;
