package dev.partita.itemfile;

import static dev.partita.itemfile.Samples.Format.CSV;
import static dev.partita.itemfile.Samples.Format.ION;
import static dev.partita.itemfile.Samples.Format.JSON;
import static java.nio.charset.StandardCharsets.UTF_8;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import dev.partita.base.Bytes;
import dev.partita.itemfile.Samples.Format;
import dev.partita.model.AttributeValue;
import dev.partita.model.Item;
import dev.partita.model.ItemSizes;
import dev.partita.protocol.json.ValueRules;
import java.io.ByteArrayInputStream;
import java.io.IOException;
import java.io.InputStream;
import java.nio.charset.Charset;
import java.nio.charset.StandardCharsets;
import java.util.Collections;
import java.util.List;
import java.util.Map;
import java.util.Set;
import org.junit.jupiter.api.Test;

class RecordReaderTest {
  private final Samples samples = new Samples();

  private static List<FileRecord.Put> puts(List<Item> items) {
    return items.stream().map(FileRecord.Put::new).toList();
  }

  @Test
  void randomItemsRoundTrip() throws IOException {
    for (Format format : Format.values()) {
      for (Compression compression : Compression.values()) {
        List<Item> items = samples.items(format, 3000);
        byte[] file = Samples.compress(compression, format.write(items));
        assertTrue(
            puts(items)
                .equals(format.read(Compression.detectAndDecompress(samples.fragmented(file)))),
            format + " " + compression);
      }
    }
  }

  @Test
  void mutatedFilesAreRejectedOrYieldStorableItems() throws IOException {
    for (Format format : Format.values()) {
      int rejected = 0;
      for (int round = 0; round < 1500; round++) {
        byte[] file = format.write(samples.items(format, 3));
        file[samples.random.nextInt(file.length)] = (byte) samples.random.nextInt(140);
        int length = round % 2 == 0 ? file.length : samples.random.nextInt(file.length);
        try {
          for (FileRecord record : format.read(new ByteArrayInputStream(file, 0, length))) {
            if (record instanceof FileRecord.Put put) {
              assertEquals(
                  put.item().attributes(), Item.ofEncoded(put.item().encoded()).attributes());
            }
          }
        } catch (MalformedFileException malformed) {
          rejected++;
        }
      }
      assertTrue(rejected > 100 && rejected < 1500, format + " " + rejected);
    }
  }

  @Test
  void aTruncatedRecordIsNeverAccepted() throws IOException {
    for (Format format : List.of(JSON, ION)) {
      for (Item item : samples.items(format, 20)) {
        byte[] file = format.write(List.of(item));
        for (int length = "$ion_1_0 {".length(); length < file.length - 1; length++) {
          InputStream in = new ByteArrayInputStream(file, 0, length);
          assertThrows(
              MalformedFileException.class,
              () -> format.read(in),
              new String(file, 0, length, UTF_8));
        }
      }
    }
  }

  @Test
  void byteOrderMarksAndLineEndsDoNotMatter() throws IOException {
    List<Item> items = List.of(Samples.item("é"), Samples.item("😀"));
    for (Format format : Format.values()) {
      for (String end : List.of("\n", "\r\n", "\r", "\n\n")) {
        String text =
            "\uFEFF" + String.join(end, new String(format.write(items), UTF_8).lines().toList());
        for (Charset charset :
            List.of(UTF_8, StandardCharsets.UTF_16LE, StandardCharsets.UTF_16BE)) {
          assertEquals(puts(items), format.read(samples.fragmented(text.getBytes(charset))));
        }
      }
      assertEquals(List.of(), format.read(""));
    }
  }

  @Test
  void anUndecodableByteEndsTheFileAtItsRecord() throws IOException {
    for (Format format : Format.values()) {
      byte[] file = format.write(List.of(Samples.item("a"), Samples.item("X")));
      int offset = new String(file, UTF_8).indexOf('X');
      file[offset] = (byte) 0xE9;
      try (RecordReader reader = format.open(new ByteArrayInputStream(file))) {
        assertEquals(new FileRecord.Put(Samples.item("a")), reader.next());
        assertEquals(
            "Invalid UTF-8 at byte " + offset,
            assertThrows(MalformedFileException.class, reader::next).getMessage());
      }
    }
  }

  @Test
  void theSizeLimitIsExact() throws IOException {
    int max = ItemSizes.ITEM_SIZE_MAX;
    Item largest = Samples.item("\1".repeat(max - 1));
    for (Format format : Format.values()) {
      byte[] file = format.write(List.of(Samples.item("x".repeat(max)), largest));
      assertTrue(
          List.of(
                  new FileRecord.Invalid("Item size has exceeded the maximum allowed size"),
                  new FileRecord.Put(largest))
              .equals(format.read(new ByteArrayInputStream(file))),
          format.name());
    }
    List<Item> items =
        List.of(
            Item.of(Map.of("b", new AttributeValue.BinaryValue(Bytes.wrap(new byte[max - 1])))),
            Item.of(
                Map.of(
                    "l",
                    new AttributeValue.ListValue(
                        Collections.nCopies(max - 4, new AttributeValue.StringValue(""))))));
    for (Format format : List.of(JSON, ION)) {
      assertTrue(puts(items).equals(format.read(new ByteArrayInputStream(format.write(items)))));
    }
  }

  @Test
  void endlessRecordsAreRejected() {
    for (Format format : Format.values()) {
      rejectsEndless(format, "", "\n");
      rejectsEndless(format, "", "\0");
    }
    rejectsEndless(JSON, "{'Item':{'", "a");
    rejectsEndless(JSON, "{'Item':{'a':{'S':'", "a");
    rejectsEndless(JSON, "{'Item':{'a':", "{'L':[");
    rejectsEndless(JSON, "{'Item':{'a':{'SS':[", "'',");
    for (String unit : List.of("[", "1", "a::")) {
      rejectsEndless(ION, "{Item:{a:", unit);
    }
    for (String start : List.of("1.", "'", "{{", "/*")) {
      rejectsEndless(ION, "{Item:{a:" + start, "1");
    }
    rejectsEndless(ION, "$ion_symbol_table::{a:", "[");
    rejectsEndless(
        ION, "", "$ion_symbol_table::{imports:$ion_symbol_table,symbols:['a']}{Item:{}}");
    rejectsEndless(CSV, "a\n", ",");
    rejectsEndless(CSV, "a\n'", "a\n");
  }

  private static void rejectsEndless(Format format, String start, String unit) {
    InputStream in = Samples.endless(quoted(start).getBytes(UTF_8), quoted(unit).getBytes(UTF_8));
    assertThrows(MalformedFileException.class, () -> format.read(in), start + unit);
  }

  private static String quoted(String text) {
    return text.replace('\'', '"');
  }

  @Test
  void aBrokenRuleFailsOnlyItsRecord() throws IOException {
    Map<String, String> cases =
        Map.of(
            "{}",
            ValueRules.EMPTY,
            "{'S':'a','N':'1'}",
            ValueRules.SEVERAL,
            "{'NULL':false}",
            ValueRules.FALSE_NULL,
            "{'SS':[]}",
            ValueRules.EMPTY_STRING_SET,
            "{'NS':['1','1.0']}",
            ValueRules.duplicateNumbers(),
            "{'L':[".repeat(33) + "]}".repeat(33),
            ValueRules.TOO_DEEP);
    for (Map.Entry<String, String> entry : cases.entrySet()) {
      assertEquals(
          List.of(new FileRecord.Invalid(entry.getValue()), new FileRecord.Put(Item.EMPTY)),
          JSON.read(quoted("{'Item':{'a':" + entry.getKey() + "}}{'Item':{}}")));
    }
    assertEquals(
        List.of(new FileRecord.Invalid(ValueRules.TOO_DEEP), new FileRecord.Put(Item.EMPTY)),
        ION.read("{Item:{a:" + "[".repeat(33) + "]".repeat(33) + "}}{Item:{}}"));
  }

  @Test
  void brokenSyntaxEndsTheFile() {
    for (String value :
        List.of("{'N':'x'}", "{'N':1}", "{'B':'*'}", "{'X':'1'}", "1", "{'S':'\\ud800'}")) {
      assertThrows(
          MalformedFileException.class,
          () -> JSON.read(quoted("{'Item':{'a':" + value + "}}")),
          value);
    }
    for (String file :
        List.of(
            "{}",
            "{a:1.}",
            "{Item:{a:1}}",
            "{Item:{a:1e0}}",
            "{Item:{a:x::[]}}",
            "{Item:{},Item:{}}")) {
      assertThrows(MalformedFileException.class, () -> ION.read(file), file);
    }
    assertThrows(MalformedFileException.class, () -> CSV.read("a,a\n1,2"));
    assertThrows(MalformedFileException.class, () -> CSV.read("a\n\"open\nnext"));
  }

  @Test
  void conditionsAreReadOnlyWhereAllowed() throws IOException {
    String file =
        quoted(
            "{'Item':{},'ConditionExpression':'#a = :a','ExpressionAttributeNames':{'#a':'a'},"
                + "'ExpressionAttributeValues':{':a':VALUE}}");
    List<FileRecord> expected =
        List.of(
            new FileRecord.Put(
                Item.EMPTY,
                "#a = :a",
                Map.of("#a", "a"),
                Map.of(":a", AttributeValue.BooleanValue.TRUE)));
    assertEquals(expected, JSON.read(file.replace("VALUE", "{\"BOOL\":true}")));
    String ion = file.replace("VALUE", "true");
    assertEquals(expected, ION.read(ion));
    assertThrows(MalformedFileException.class, RecordReader.ion(Samples.stream(ion), false)::next);
  }

  @Test
  void csvColumnsHaveTheirDeclaredTypes() throws IOException {
    List<FileRecord> records = CSV.read("n,b,s\n1.50,AQID,007\n,,\n2,,\nx,,\n3,AQID\n");
    assertEquals(
        ION.read("{Item:{n:1.5,b:{{AQID}},s:\"007\"}}{Item:{n:2.}}"), records.subList(0, 2));
    assertTrue(((FileRecord.Invalid) records.get(2)).message().startsWith("Column n: "));
    assertTrue(((FileRecord.Invalid) records.get(3)).message().startsWith("The row has 2 fields"));
  }

  @Test
  void aVectorColumnIsAListOfNumbers() throws IOException {
    String text = "v\n\"[0.25, -1e1]\"\n0.5\n\"[1,]\"\n[]\n\"[" + "1,".repeat(500_000) + "1]\"";
    InputStream in = new ByteArrayInputStream(text.getBytes(UTF_8));
    try (RecordReader csv = RecordReader.csv(in, ',', null, Map.of(), Set.of("v"))) {
      assertEquals(ION.read("{Item:{v:[0.25,-10.]}}").getFirst(), csv.next());
      for (String reason :
          List.of("Column v: a vector is", "Column v: ", "Column v: ", "Item size")) {
        assertTrue(((FileRecord.Invalid) csv.next()).message().startsWith(reason), reason);
      }
    }
  }

  @Test
  void aWrongDelimiterIsNamedAndLinesOfSpacesAreSkipped() throws IOException {
    String message =
        assertThrows(MalformedFileException.class, () -> CSV.read("n;s\n1;a")).getMessage();
    assertTrue(message.endsWith("check the delimiter and first row: [n;s]"), message);
    assertEquals(puts(List.of(Samples.item("a"))), CSV.read("n,s\n  \n,a"));
  }

  @Test
  void ionIsWrittenInTheNotationOfAws() throws IOException {
    String line =
        quoted("$ion_1_0 {Item:{a:6d2,b:103.,c:$dynamodb_SS::['a'],d:{{AQID}},e:null}}\n");
    Item item = ((FileRecord.Put) ION.read(line).getFirst()).item();
    assertEquals(line, new String(ION.write(List.of(item)), UTF_8));
  }
}
