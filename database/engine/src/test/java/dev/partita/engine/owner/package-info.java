/** Tests of the owners of tables. */
package dev.partita.engine.owner;
