/** Tests of the load for MongoDB. */
package dev.partita.bench.mongo;
