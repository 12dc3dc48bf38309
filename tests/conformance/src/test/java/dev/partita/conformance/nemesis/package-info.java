/**
 * Attacks a cluster while clients use it, and judges what they saw. {@link
 * dev.partita.conformance.nemesis.NemesisTest} starts the nodes, {@link
 * dev.partita.conformance.nemesis.Nemesis} harms and heals them, and {@link
 * dev.partita.conformance.nemesis.Workloads} are the clients and what they must have seen.
 */
@NullMarked
package dev.partita.conformance.nemesis;

import org.jspecify.annotations.NullMarked;
