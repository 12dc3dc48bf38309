package dev.partita.tidy;

import com.sun.source.tree.CompilationUnitTree;
import com.sun.source.tree.MethodTree;
import com.sun.source.util.JavacTask;
import com.sun.source.util.SourcePositions;
import com.sun.source.util.TreeScanner;
import com.sun.source.util.Trees;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.stream.Gatherers;
import javax.tools.JavaCompiler;
import javax.tools.ToolProvider;
import org.jspecify.annotations.Nullable;

/** Measures methods and constructors with javac's parser, from signature to closing brace. */
final class LongMethods extends TreeScanner<@Nullable Void, CompilationUnitTree> {
  /** Keeping the trees of all files at once would mostly occupy the garbage collector. */
  private static final int BATCH_FILES = 100;

  private static final List<String> OPTIONS = List.of("-proc:none");

  private final SourcePositions positions;
  private final int linesMax;
  private final List<String> found = new ArrayList<>();

  private LongMethods(SourcePositions positions, int linesMax) {
    this.positions = positions;
    this.linesMax = linesMax;
  }

  /** Describes each method in {@code files} that has more than {@code linesMax} lines. */
  static List<String> find(List<Path> files, int linesMax) throws IOException {
    JavaCompiler compiler = ToolProvider.getSystemJavaCompiler();
    try (var sources = compiler.getStandardFileManager(null, null, StandardCharsets.UTF_8)) {
      List<String> found = new ArrayList<>();
      for (List<Path> batch : files.stream().gather(Gatherers.windowFixed(BATCH_FILES)).toList()) {
        var units = sources.getJavaFileObjectsFromPaths(batch);
        var task = (JavacTask) compiler.getTask(null, sources, null, OPTIONS, null, units);
        LongMethods scanner = new LongMethods(Trees.instance(task).getSourcePositions(), linesMax);
        task.parse().forEach(unit -> scanner.scan(unit, unit));
        found.addAll(scanner.found);
      }
      return found;
    }
  }

  @Override
  public @Nullable Void visitMethod(MethodTree method, CompilationUnitTree unit) {
    // The return type, where there is one, comes after the annotations.
    long start =
        positions.getStartPosition(
            unit, method.getReturnType() == null ? method : method.getReturnType());
    long end = positions.getEndPosition(unit, method);
    long lines = unit.getLineMap().getLineNumber(end) - unit.getLineMap().getLineNumber(start) + 1;
    if (lines > linesMax) {
      Path file = Path.of(unit.getSourceFile().toUri()).getFileName();
      found.add("%s: %s has %d lines".formatted(file, method.getName(), lines));
    }
    return super.visitMethod(method, unit);
  }
}
