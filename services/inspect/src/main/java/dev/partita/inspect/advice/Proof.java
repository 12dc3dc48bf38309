package dev.partita.inspect.advice;

import static dev.partita.inspect.advice.Findings.text;

import dev.partita.inspect.advice.AdviceReport.Details;
import dev.partita.inspect.code.IndexCode;
import dev.partita.inspect.code.RequestCode;
import dev.partita.inspect.remedy.Planner;
import dev.partita.inspect.remedy.Remedy;
import dev.partita.inspect.remedy.Rewrite;
import dev.partita.inspect.remedy.Target;
import dev.partita.inspect.traffic.TableUse;
import dev.partita.inspect.trial.Verdict;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import org.jspecify.annotations.Nullable;

/** Adds a remedy and the verdict of its trial to a finding. */
record Proof(TableUse table, Remedy remedy, Verdict verdict, List<String> preparations) {
  /** Null unless the trial has passed. */
  Verdict.@Nullable Passed passed() {
    return verdict instanceof Verdict.Passed passed ? passed : null;
  }

  void addTo(Finding finding, Proposals proposals) {
    boolean isNew = remedy.target().kind() == Target.Kind.NEW;
    List<String> sharers = proposals.readers(remedy.target().index(), _ -> true);
    proposals.add(remedy, finding);
    Map<String, Object> details = new LinkedHashMap<>();
    if (verdict instanceof Verdict.Passed passed) {
      String status = passed.isSampled() ? "sampled" : "proven";
      finding.status = preparations.isEmpty() ? status : "needs-preparation";
      finding.trial = summary(passed);
      if (isNew && !sharers.isEmpty()) {
        finding.trial += " It shares the index and its cost with " + sharers.getFirst() + ".";
        details.put("SharedWith", sharers.getFirst());
      }
      details.put("Sampled", passed.isSampled());
      details.put("UnitsBefore", Findings.rounded(passed.unitsBefore()));
      details.put("UnitsAfter", Findings.rounded(passed.unitsAfter()));
      details.put("AddedWriteUnits", Findings.rounded(passed.addedWriteUnits()));
      details.put("AddedStorageBytes", passed.addedBytes());
      details.put("Runs", passed.runs().stream().map(Proof::tree).toList());
    } else if (verdict instanceof Verdict.Untried untried) {
      finding.trial = "Not tried: " + untried.reason() + ".";
      finding.isOutOfTime = untried.isOutOfTime();
    }
    Map<String, String> code = new LinkedHashMap<>();
    Rewrite first = remedy.rewrites().getFirst();
    if (remedy.target().isMissing()) {
      IndexCode index = index(first.read().table(), isNew ? List.of() : proposals.indexes());
      details.put("UpdateTable", index.updateTable());
      code.putAll(index.all());
    }
    if (remedy.target().kind() != Target.Kind.REPLACEMENT) {
      code.putAll(RequestCode.of(first));
    }
    finding.remedy = new Details(preparations, code, details);
  }

  /** A replacement exists beside its predecessor at first, so it needs another name. */
  private IndexCode index(String name, List<Target> others) {
    Target target = remedy.target();
    long sharers = table.resources().stream().filter(each -> !each.isLocal()).count();
    return new IndexCode(
        name,
        new Target(
            Planner.unusedName(table, others, target.index()),
            target.key(),
            target.projection(),
            target.kind()),
        Math.ceilDiv(table.readCapacity(), sharers),
        Math.ceilDiv(table.writeCapacity(), sharers));
  }

  private String summary(Verdict.Passed passed) {
    int runs = passed.runs().size();
    return text(
            "%s returned the same on a copy of %s (%,d item%s), for %,.1f read units instead"
                + " of %,.1f.",
            runs == 1 ? "The recorded request" : runs + " recorded requests",
            passed.isSampled() ? "a sample" : "the table",
            passed.copiedItems(),
            passed.copiedItems() == 1 ? "" : "s",
            passed.unitsAfter(),
            passed.unitsBefore())
        + (remedy.target().isMissing()
            ? text(
                " The index changes the write units of an item by %+,.1f, and the storage by"
                    + " %+,d bytes.",
                passed.addedWriteUnits(), passed.addedBytes())
            : "");
  }

  private static Map<String, Object> tree(Verdict.Run run) {
    Rewrite rewrite = run.rewrite();
    Map<String, Object> tree = new LinkedHashMap<>();
    tree.put("OriginalOperation", rewrite.read().operation());
    tree.put("Original", rewrite.read().body());
    tree.put("Operation", rewrite.operation());
    tree.put("Requests", rewrite.requests());
    tree.put("SortBy", rewrite.sortBy());
    tree.put("AddedAttributes", rewrite.added());
    tree.put("UnitsBefore", run.unitsBefore());
    tree.put("UnitsAfter", run.unitsAfter());
    return tree;
  }
}
