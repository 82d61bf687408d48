using System.Collections.Frozen;
using Procedures.Checks;
using Procedures.Overrides;
using Procedures.Rules.Forms;
using Procedures.Steps;

namespace Procedures.Organisations;

/// <summary>Overrides of the bodies that meet and vote. An office can add its own bodies and then give seats to their members.</summary>
internal sealed class BodiesKind : OverrideKind
{
    private const string Vi = "vi",
        En = "en",
        At = "at",
        Committee = "committee",
        Retired = "retired";

    public override string Id => PostBook.BodyKindId;
    public override Text Name => new("Tập thể", "Bodies");
    public override Text? New => new("Thêm tập thể", "Add a body");
    public override bool HasBasis => false;

    public override IReadOnlyDictionary<string, ImmutableArray<ContentPeriod>> ReadShippedItems(Shipped files) =>
        Bodies.Shipped.Kinds.ToFrozenDictionary(
            body => body.Id,
            body => ImmutableArray.Create(new ContentPeriod(null, null, PostBook.ToJson(body)))
        );

    public override Text NameOf(string key, JsonElement content) => PostBook.Read<BodyKind>(content).Name;

    public override Text DescribeContent(string key, JsonElement content, OverrideContext context)
    {
        var body = PostBook.Read<BodyKind>(content);
        return new(Describe(body, Language.Vietnamese), Describe(body, Language.English));
    }

    private static string Describe(BodyKind body, Language language) =>
        string.Join(
            " ",
            new[]
            {
                $"{body.Name.In(language)}.",
                body.Retired ? language.Say("Thôi dùng.", "Retired.") : null,
                $"{language.Say("Có ở", "At")}: {string.Join(", ", body.At.Select(type => OrganisationTypes.LabelOf(type).In(language).ToLowerInvariant()))}.",
                body.Committee
                    ? language.Say("Thành viên là cấp ủy viên.", "Its members belong to the committee.")
                    : null,
                body.Drawn ? language.Say("Quy trình chọn được để biểu quyết.", "Can vote in procedures.") : null,
            }.OfType<string>()
        );

    public override ImmutableArray<Field> BuildForm(string key, JsonElement? currentContent, OverrideContext context) =>
        [
            new(Vi, FieldType.Text, new("Tên tập thể", "Body name"))
            {
                Required = true,
                Help = new("Ví dụ: Hội đồng thi đua", "E.g. Emulation council"),
            },
            new(En, FieldType.Text, new("Tên tiếng Anh", "English name")),
            new(At, FieldType.MultiChoice, new("Có ở loại tổ chức nào", "Organisation types"))
            {
                Required = true,
                Options = PostsKind.OrganisationTypeOptions,
            },
            .. Bodies.Shipped.IsKnown(key)
                ? (IEnumerable<Field>)[]
                :
                [
                    new(
                        Committee,
                        FieldType.YesNo,
                        new("Thành viên là cấp ủy viên", "Its members belong to the committee")
                    ),
                ],
            .. currentContent is null
                ? (IEnumerable<Field>)[]
                :
                [
                    new(Retired, FieldType.YesNo, new("Thôi dùng", "Retired"))
                    {
                        Help = new("Người đang tham gia vẫn còn trong danh sách.", "Current members stay on its list."),
                    },
                ],
        ];

    public override JsonObject BuildInitialValues(string key, JsonElement currentContent, OverrideContext context)
    {
        var body = PostBook.Read<BodyKind>(currentContent);
        return new()
        {
            [Vi] = body.Vi,
            [En] = body.En,
            [At] = new JsonArray([.. body.At.Select(type => (JsonNode)type)]),
            [Committee] = body.Committee,
            [Retired] = body.Retired,
        };
    }

    public override OverrideContent Read(
        string key,
        JsonElement typed,
        JsonElement? currentContent,
        OverrideContext context
    )
    {
        var form = new RuleFormValues(typed);
        if (currentContent is null)
            key = KeyOf(typed);
        var name = form.TextOf(Vi)!;
        // an office adds a body so that it can vote, so workflows may name it
        var body = (
            currentContent is { } content
                ? PostBook.Read<BodyKind>(content)
                : new BodyKind(key, name, name, [], Drawn: true)
        ) with
        {
            Vi = name,
            En = form.TextOf(En) ?? name,
            At = form.TextsOf(At),
            Retired = form.IsYes(Retired),
        };
        if (!Bodies.Shipped.IsKnown(key))
            body = body with { Committee = form.IsYes(Committee) };
        if (
            context.Known.Bodies.Kinds.Any(other =>
                other.Id != key && string.Equals(other.Vi, name, StringComparison.OrdinalIgnoreCase)
            )
        )
            return OverrideContent.Invalid(Vi, "Đã có tập thể tên này.", "A body with this name already exists.");
        return PostBook.FaultOf(body) is { } fault
            ? OverrideContent.Invalid(At, fault.Vi, fault.En)
            : new(PostBook.ToJson(body), []);
    }

    public override string KeyOf(JsonElement typed) =>
        Slug.Create(new RuleFormValues(typed).TextOf(Vi) ?? "", Bodies.Shipped.All);

    public override Text? FindContentError(string key, JsonElement content, OverrideContext context)
    {
        try
        {
            return PostBook.Read<BodyKind>(content) is var body && body.Id != key
                ? new("Nội dung này của một tập thể khác.", "This content belongs to another body.")
                : PostBook.FaultOf(body);
        }
        catch (FormatException exception)
        {
            return new("Nội dung này không phải là một tập thể.", $"This is not a valid body: {exception.Message}");
        }
    }

    public override IEnumerable<UsedAt> FindUsages(WorkflowGraph graph, string key) =>
        graph
            .Uses.Where(use => use.Use is KindUse { OfBody: { } body } && body == key)
            .Select(use => use.Node.Id)
            .Distinct()
            .Select(node => new UsedAt(node));
}
