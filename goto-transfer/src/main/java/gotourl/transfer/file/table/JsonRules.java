package gotourl.transfer.file.table;

import static gotourl.transfer.model.ExportNames.CONDITIONS;
import static gotourl.transfer.model.ExportNames.LONG_URL;
import static gotourl.transfer.model.ExportNames.NAME;
import static gotourl.transfer.model.ExportNames.RULES;
import static gotourl.transfer.model.ExportNames.TYPE;
import static gotourl.transfer.model.ExportNames.VALUE;
import static java.nio.charset.StandardCharsets.UTF_8;

import gotourl.json.JsonReader;
import gotourl.link.rule.Condition.ConditionText;
import gotourl.link.rule.Rule.RuleText;
import gotourl.transfer.model.InvalidRowException;
import gotourl.transfer.model.JsonValues;
import gotourl.transfer.model.QuotedText;
import java.util.ArrayList;
import java.util.List;
import tools.jackson.core.JsonParser;
import tools.jackson.core.JsonToken;

public final class JsonRules {

  private final JsonParser in;
  private final JsonValues values;

  public JsonRules(JsonParser in, JsonValues values) {
    this.in = in;
    this.values = values;
  }

  /** Reads the rules in a cell of a table. */
  static List<RuleText> parse(String json) throws InvalidRowException {
    if (JsonReader.syntaxError(json).isPresent()) {
      throw new InvalidRowException(QuotedText.of(json) + " is not a list of rules");
    }
    try (JsonParser in = JsonReader.parser(json.getBytes(UTF_8))) {
      var _ = in.nextToken();
      return new JsonRules(in, new JsonValues(in)).rules();
    } catch (InvalidRowException fault) {
      throw new InvalidRowException("cannot be read: " + fault.reason());
    }
  }

  public List<RuleText> rules() throws InvalidRowException {
    values.openArray(RULES);
    List<RuleText> read = new ArrayList<>();
    while (in.nextToken() != JsonToken.END_ARRAY) {
      read.add(rule());
    }
    return read;
  }

  private RuleText rule() throws InvalidRowException {
    values.openObject("a rule");
    String target = "";
    List<ConditionText> conditions = List.of();
    while (in.nextToken() == JsonToken.PROPERTY_NAME) {
      String member = in.currentName();
      in.nextToken();
      switch (member) {
        case LONG_URL -> target = values.text(member);
        case CONDITIONS -> conditions = conditions();
        default ->
            throw new InvalidRowException("a rule has the unknown field " + QuotedText.of(member));
      }
    }
    return new RuleText(target, conditions);
  }

  private List<ConditionText> conditions() throws InvalidRowException {
    values.openArray(CONDITIONS);
    List<ConditionText> read = new ArrayList<>();
    while (in.nextToken() != JsonToken.END_ARRAY) {
      read.add(condition());
    }
    return read;
  }

  private ConditionText condition() throws InvalidRowException {
    values.openObject("a condition");
    String kind = "";
    String of = null;
    String value = null;
    while (in.nextToken() == JsonToken.PROPERTY_NAME) {
      String member = in.currentName();
      JsonToken token = in.nextToken();
      switch (member) {
        case TYPE -> kind = values.text(member);
        case NAME -> of = token == JsonToken.VALUE_NULL ? null : values.text(member);
        case VALUE -> value = token == JsonToken.VALUE_NULL ? null : values.text(member);
        default ->
            throw new InvalidRowException(
                "a condition has the unknown field " + QuotedText.of(member));
      }
    }
    return new ConditionText(kind, of, value);
  }
}
