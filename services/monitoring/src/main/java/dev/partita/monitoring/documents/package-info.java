/** Settings of users that belong to no table, such as alarms, kept in Partita's own table. */
@NullMarked
package dev.partita.monitoring.documents;

import org.jspecify.annotations.NullMarked;
