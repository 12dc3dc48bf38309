package dev.partita.tidy;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertIterableEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import com.fasterxml.jackson.core.JsonFactory;
import com.tngtech.archunit.core.domain.JavaClass;
import com.tngtech.archunit.core.domain.JavaClasses;
import com.tngtech.archunit.core.importer.ImportOption.DoNotIncludeTests;
import com.tngtech.archunit.junit.AnalyzeClasses;
import com.tngtech.archunit.junit.ArchTest;
import dev.partita.json.JsonRecord;
import dev.partita.json.Nulls;
import dev.partita.json.TreeWriter;
import java.lang.reflect.Constructor;
import java.lang.reflect.ParameterizedType;
import java.lang.reflect.RecordComponent;
import java.lang.reflect.Type;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Instant;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeSet;

/** The names of a record's components are a format, which a refactoring must not change. */
@AnalyzeClasses(packages = "dev.partita", importOptions = DoNotIncludeTests.class)
class JsonRecordsTest {
  private static final Map<Type, Object> SCALARS =
      Map.of(
          String.class,
          "text",
          long.class,
          1L,
          Long.class,
          1L,
          double.class,
          0.5,
          Double.class,
          0.5,
          boolean.class,
          true,
          Boolean.class,
          true,
          Instant.class,
          Instant.EPOCH,
          Object.class,
          "any");

  @ArchTest
  static void membersKeepTheirNamesAndTypes(JavaClasses classes) throws Exception {
    TreeWriter writer = new TreeWriter(new JsonFactory(), Nulls.KEEP, TreeWriter.Layout.COMPACT);
    Set<String> lines = new TreeSet<>();
    for (JavaClass type : classes) {
      if (!type.isInterface() && type.isAssignableTo(JsonRecord.class)) {
        JsonRecord sample = (JsonRecord) sample(type.reflect());
        String json = writer.toText(sample.toTree());
        assertEquals(sample, JsonRecord.parse(sample.getClass(), json));
        lines.add(type.getName() + " " + json);
      }
    }
    Path file = SourceTree.root().resolve("tests/tidy/src/test/resources/json-records.txt");
    if (Boolean.getBoolean("partita.update-records")) {
      Files.write(file, lines);
    }
    assertIterableEquals(
        Files.readAllLines(file),
        lines,
        "if members were only added, run with -Dpartita.update-records=true");
  }

  private static Object sample(Type type) throws ReflectiveOperationException {
    if (type instanceof ParameterizedType generic) {
      Type[] arguments = generic.getActualTypeArguments();
      Object element = sample(arguments[arguments.length - 1]);
      return generic.getRawType().equals(List.class) ? List.of(element) : Map.of("*", element);
    }
    if (SCALARS.containsKey(type)) {
      return SCALARS.get(type);
    }
    Class<?> raw = (Class<?>) type;
    assertTrue(raw.isRecord(), () -> type + " cannot be a component of a JsonRecord");
    List<Class<?>> types = new ArrayList<>();
    List<Object> values = new ArrayList<>();
    for (RecordComponent component : raw.getRecordComponents()) {
      types.add(component.getType());
      values.add(
          component.isAnnotationPresent(JsonRecord.Unknown.class)
              ? Map.of()
              : sample(component.getGenericType()));
    }
    Constructor<?> constructor = raw.getDeclaredConstructor(types.toArray(Class<?>[]::new));
    constructor.setAccessible(true);
    return constructor.newInstance(values.toArray());
  }
}
