package gotourl.json;

import static gotourl.json.JsonType.COUNT;
import static gotourl.json.JsonType.FLAG;
import static gotourl.json.JsonType.TEXT;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatIllegalArgumentException;

import gotourl.json.JsonObject.Order;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import org.jspecify.annotations.Nullable;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class JsonObjectTest {

  private record Tag(String name, long links, String note, @Nullable String color) {}

  private static final JsonField<String> NAME =
      JsonField.of("name", TEXT.check(name -> !name.isEmpty(), "must not be empty"));
  private static final JsonField<Boolean> HIDDEN = JsonField.of("hidden", FLAG);

  private static final JsonObject<Tag> TAG =
      new JsonObject<Tag>()
          .field(NAME, Tag::name)
          .field("links", COUNT, Tag::links)
          .doc("The number of links.")
          .field("note", TEXT.nullFor(""), Tag::note)
          .optional("color", TEXT, Tag::color)
          .named("Tag");

  private final List<String> errors = new ArrayList<>();

  @Test
  void writesMembersInOrderAndOmitsOnlyOptionalNulls() {
    assertThat(TAG.toText(new Tag("a", 2, "", null)))
        .isEqualTo(json("{'name':'a','links':2,'note':null}"));
    assertThat(TAG.toText(new Tag("a", 2, "b", "red")))
        .isEqualTo(json("{'name':'a','links':2,'note':'b','color':'red'}"));
  }

  @Test
  void omitsTheMembersOfAMissingOptionalPart() {
    JsonObject<List<Tag>> first =
        new JsonObject<List<Tag>>()
            .field("size", COUNT, List::size)
            .includeOptional(TAG, tags -> tags.isEmpty() ? null : tags.getFirst());

    assertThat(first.toText(List.of())).isEqualTo(json("{'size':0}"));
    assertThat(first.toText(List.of(new Tag("a", 2, "b", null))))
        .isEqualTo(json("{'size':1,'name':'a','links':2,'note':'b'}"));
  }

  @Test
  void derivesAnOpenSchemaForAResponse() {
    assertThat(parse(JsonTree.write(TAG.definition())))
        .isEqualTo(
            parse(
                """
                {'type': 'object', 'required': ['name', 'links', 'note'], 'properties': {
                  'name': {'type': 'string'},
                  'links': {'type': 'integer', 'format': 'int64', 'minimum': 0, 'description': 'The number of links.'},
                  'note': {'type': ['string', 'null']},
                  'color': {'type': 'string'}}}
                """));
  }

  @Test
  void derivesAClosedSchemaForARequest() {
    assertThat(JsonObject.request(Order.AS_SENT, NAME.required(), HIDDEN).definition())
        .containsEntry("additionalProperties", false)
        .containsEntry("required", List.of("name"));
  }

  @Test
  void refersToANamedTypeInsteadOfRepeatingIt() {
    assertThat(TAG.list().definition())
        .containsEntry("items", Map.of("$ref", "#/components/schemas/Tag"));
  }

  @ParameterizedTest
  @CsvSource({
    "AS_SENT, extra hidden name",
    "MISSING_FIRST, name extra hidden",
    "AS_DECLARED, name hidden extra",
    "UNKNOWN_FIRST, extra name hidden"
  })
  void reportsAllErrorsInTheRequestedOrder(Order order, String fields) {
    var _ = read(JsonObject.request(order, NAME.required(), HIDDEN), "{'extra':1,'hidden':1}");

    assertThat(errors)
        .map(error -> error.substring(0, error.indexOf(' ')))
        .containsExactly(fields.split(" ", -1));
  }

  @Test
  void tellsInvalidValuesFromMalformedRequests() {
    var request =
        JsonObject.request(Order.AS_SENT, NAME, HIDDEN).rejecting("is read-only", "links");

    var _ = read(request, "{'name':'','hidden':null,'links':1,'extra':1}");

    assertThat(errors)
        .containsExactly(
            "name must not be empty (value)",
            "hidden must be true or false (shape)",
            "links is read-only (shape)",
            "extra is unknown (shape)");
  }

  @Test
  void treatsAnIgnoredNullAsAMissingMember() {
    RequestValues values =
        read(
            JsonObject.request(Order.AS_SENT, NAME, HIDDEN.ignoringNull()),
            "{'name':'a','hidden':null}");

    assertThat(errors).isEmpty();
    assertThat(values.get(NAME)).isEqualTo("a");
    assertThat(values.find(HIDDEN)).isEmpty();
  }

  @Test
  void reportsNestedErrorsWithTheirPaths() {
    JsonType<String> tag =
        JsonObject.request(Order.AS_SENT, NAME.required())
            .nested("must be an object", RequestValues::new, values -> values.get(NAME));

    var _ =
        read(
            JsonObject.request(Order.AS_SENT, JsonField.of("tags", tag.list())),
            "{'tags':[{'name':'a'},1,{}]}");

    assertThat(errors)
        .containsExactly("tags[1] must be an object (shape)", "tags[2].name is required (shape)");
  }

  @Test
  void reportsAnInvalidStoredMemberAsDamage() {
    assertThat(NAME.in(parse("{'name':'a','later':1}"))).isEqualTo("a");
    assertThatIllegalArgumentException()
        .isThrownBy(() -> NAME.in(Map.of()))
        .withMessage("name must be a string");
  }

  private RequestValues read(JsonObject<RequestValues> request, String body) {
    return request.read(
        parse(body),
        new RequestValues(),
        (field, error) ->
            errors.add(field + " " + error.reason() + (error.isShape() ? " (shape)" : " (value)")));
  }

  private static Map<String, @Nullable Object> parse(String text) {
    return JsonReader.object(json(text)).orElseThrow();
  }

  private static String json(String text) {
    return text.replace('\'', '"');
  }
}
