using System.Text.Json;
using System.Text.Json.Nodes;
using Procedures.Mails;
using Procedures.Workflows.Tests.Overrides;

namespace Procedures.Workflows.Tests.Mails;

/// <summary>The texts of the system's emails, which an office can override.</summary>
public sealed class MailKindTests
{
    private static readonly MailKind Mails = new();

    private static MailWords Words(JsonElement? own = null, Language language = Language.Vietnamese) =>
        new(Office.AsDelivered.Shipped.Mails["morning"], own, language);

    private static OwnContentOf Typed(params (string Field, string Words)[] changed)
    {
        var now = Office.AsDelivered.Shipped.Read(Mails)["morning"][0].Content;
        var typed = Mails.BuildInitialValues("morning", now, Office.AsDelivered);
        foreach (var (field, words) in changed)
            typed[field] = words;
        var read = Mails.Read("morning", JsonSerializer.SerializeToElement(typed), now, Office.AsDelivered);
        return new(read.Content, [.. read.Errors.Select(error => $"{error.Path}: {error.Sentence.Vi}")]);
    }

    private sealed record OwnContentOf(JsonElement? Content, string[] Errors);

    [Fact]
    public void A_text_is_filled_with_its_values_and_has_an_English_singular()
    {
        Words().Format("tasks", ("count", 3)).ShouldBe("3 việc chờ đồng chí");
        Words(language: Language.English).Format("tasks", ("count", 3)).ShouldBe("3 tasks are waiting for you");
        Words(language: Language.English).Format("tasks", ("count", 1)).ShouldBe("1 task is waiting for you");
    }

    [Fact]
    public void Placeholders_inside_a_value_are_not_expanded() =>
        Words()
            .Format("subject", ("step", "{case} <b>"), ("case", "{state}"), ("state", "Còn 3 ngày"))
            .ShouldBe("{case} <b>, {state}: Còn 3 ngày");

    [Fact]
    public void Only_changed_texts_are_stored_as_overrides()
    {
        var typed = Typed(("tasks", "Đồng chí có {count} việc"));
        typed.Errors.ShouldBeEmpty();
        typed
            .Content!.Value.EnumerateObject()
            .Where(property => property.Value.ValueKind == JsonValueKind.Object)
            .Select(property => property.Name)
            .ShouldBe(["tasks"]);
        Words(typed.Content).Format("tasks", ("count", 3)).ShouldBe("Đồng chí có 3 việc");
        Words(typed.Content).Format("notices", ("count", 3)).ShouldBe("3 thông báo");
        Words(typed.Content, Language.English)
            .Format("tasks", ("count", 1))
            .ShouldBe("1 task is waiting for you", "nobody has said anything about the English");
    }

    [Fact]
    public void Unknown_fields_empty_texts_and_unknown_emails_are_refused()
    {
        Typed(("tasks", "{count} việc của {name}"))
            .Errors.ShouldBe([
                "tasks: Phần việc của người nhận: không có trường {name}. Trường dùng được: {count} số đếm được.",
            ]);
        Typed(("footer", " ")).Errors.ShouldBe(["footer: Dòng cuối thư: chưa có chữ nào."]);
        Mails
            .FindContentError(
                "morning",
                JsonNode.Parse("""{"tasks":{"vi":"{subject}"}}""")!.Deserialize<JsonElement>(),
                Office.AsDelivered
            )
            .ShouldNotBeNull();
        Mails
            .FindContentError(
                "restricted",
                JsonNode.Parse("""{"subject":{"vi":"{case}"}}""")!.Deserialize<JsonElement>(),
                Office.AsDelivered
            )!
            .Vi.ShouldBe("Không có thư “restricted”.");
    }

    [Fact]
    public void Every_shipped_text_uses_only_its_own_fields_and_has_an_English_translation()
    {
        foreach (var mail in Office.AsDelivered.Shipped.Mails.Values)
        foreach (var text in mail.Texts)
        {
            foreach (var words in new[] { text.Says.Vi, text.Says.En, text.One }.OfType<string>())
                MailTemplate.FirstUnknownField(text, words).ShouldBeNull($"{mail.Id}.{text.Id}");
            if (text.Says.Vi.Any(letter => letter > '\u007f' && char.IsLetter(letter)))
                text.Says.English.ShouldNotBeNull($"{mail.Id}.{text.Id}");
        }
    }
}
