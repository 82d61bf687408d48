using System.Collections.Frozen;
using Procedures.Checks;
using Procedures.Overrides;
using Procedures.Rules.Forms;
using Procedures.Steps;

namespace Procedures.Organisations;

/// <summary>Overrides of posts. An office can add its own posts and reword the existing ones.</summary>
internal sealed class PostsKind : OverrideKind
{
    private const string Vi = "vi",
        En = "en",
        At = "at",
        Does = "does",
        StandIns = "standIns",
        Post = "post",
        Deputy = "deputy",
        May = "may",
        Retired = "retired";

    public override string Id => PostBook.PostKindId;
    public override Text Name => new("Chức danh", "Posts");
    public override Text? New => new("Thêm chức danh", "Add a post");
    public override bool HasBasis => false;

    public override IReadOnlyDictionary<string, ImmutableArray<ContentPeriod>> ReadShippedItems(Shipped files) =>
        Roles.Shipped.Kinds.ToFrozenDictionary(
            post => post.Id,
            post => ImmutableArray.Create(new ContentPeriod(null, null, PostBook.ToJson(post)))
        );

    public override Text NameOf(string key, JsonElement content) => PostBook.Read<PostKind>(content).Name;

    public override Text DescribeContent(string key, JsonElement content, OverrideContext context) =>
        PostWords.Describe(PostBook.Read<PostKind>(content), context.Known.Roles);

    public override ImmutableArray<Field> BuildForm(string key, JsonElement? currentContent, OverrideContext context)
    {
        var post = currentContent is { } content ? PostBook.Read<PostKind>(content) : null;
        var others = context.Known.Roles.Kinds.Where(other =>
            other.Id != key
            && !other.At.IsEmpty
            && !other.May.Contains(PostRight.Administer)
            && (!other.Retired || post?.StandIns.Contains(other.Id) == true)
        );
        return
        [
            new(Vi, FieldType.Text, new("Tên chức danh", "Post name"))
            {
                Required = true,
                Help = new("Ví dụ: Phó trưởng ban tuyên giáo", "E.g. Deputy head of propaganda"),
            },
            new(En, FieldType.Text, new("Tên tiếng Anh", "English name")),
            // a role that a case gives to a person belongs to no organisation, and this cannot be changed
            .. post is { At.IsEmpty: true }
                ? (IEnumerable<Field>)[]
                :
                [
                    new(At, FieldType.MultiChoice, new("Có ở loại tổ chức nào", "Organisation types"))
                    {
                        Required = true,
                        Options = OrganisationTypeOptions,
                    },
                ],
            new(Does, FieldType.LongText, new("Làm việc gì", "Responsibilities")),
            new(StandIns, FieldType.Repeat, new("Ai làm thay khi vắng, theo thứ tự", "Stand-ins, in order"))
            {
                Help = new(
                    "Không có ai thì việc chuyển cán bộ tổ chức nhập thay.",
                    "If nobody is available, the organisation officer completes the task on their behalf."
                ),
                Fields =
                [
                    new(Post, FieldType.Choice, new("Chức danh", "Post"))
                    {
                        Required = true,
                        Options = [.. others.Select(other => new FieldOption(other.Id, other.Name))],
                    },
                    new(Deputy, FieldType.YesNo, new("Là cấp phó, tự làm thay", "Deputy, acts in their own name")),
                ],
            },
            .. Roles.Shipped.IsKnown(key)
                ? (IEnumerable<Field>)[]
                :
                [
                    new(May, FieldType.MultiChoice, new("Ngoài việc được giao", "Additional permissions"))
                    {
                        Options =
                        [
                            .. PostWords.GrantableRights.Select(right => new FieldOption(
                                JsonNameOf(right),
                                PostWords.Describe(right)
                            )),
                        ],
                    },
                ],
            .. currentContent is null || post!.May.Contains(PostRight.Administer)
                ? (IEnumerable<Field>)[]
                :
                [
                    new(Retired, FieldType.YesNo, new("Thôi dùng", "Retired"))
                    {
                        Help = new(
                            "Người đang giữ vẫn giữ; không giao mới.",
                            "Current holders keep the post, but it can no longer be assigned."
                        ),
                    },
                ],
        ];
    }

    public override JsonObject BuildInitialValues(string key, JsonElement currentContent, OverrideContext context)
    {
        var post = PostBook.Read<PostKind>(currentContent);
        return new()
        {
            [Vi] = post.Vi,
            [En] = post.En,
            [At] = ToJsonArray(post.At),
            [Does] = post.DoesVi,
            [May] = ToJsonArray(post.May.Select(JsonNameOf)),
            [Retired] = post.Retired,
            [StandIns] = new JsonArray([
                .. post.StandIns.Select(role => new JsonObject
                {
                    [Post] = role,
                    [Deputy] = post.Deputies.Contains(role),
                }),
            ]),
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
        var before = currentContent is { } content ? PostBook.Read<PostKind>(content) : null;
        var rows = form.Rows(StandIns);
        var name = form.TextOf(Vi)!;
        var post = (before ?? new PostKind(key, name, name, [], [])) with
        {
            Vi = name,
            En = form.TextOf(En) ?? name,
            DoesVi = form.TextOf(Does),
            DoesEn = form.TextOf(Does) == before?.DoesVi ? before?.DoesEn : null,
            Retired = form.IsYes(Retired),
            At = before is { At.IsEmpty: true } ? [] : form.TextsOf(At),
            StandIns = [.. rows.Select(row => row.TextOf(Post)!).Distinct()],
            Deputies = [.. rows.Where(row => row.IsYes(Deputy)).Select(row => row.TextOf(Post)!).Distinct()],
            May = Roles.Shipped.Find(key)?.May
                ?? [.. PostWords.GrantableRights.Where(right => form.TextsOf(May).Contains(JsonNameOf(right)))],
        };
        if (
            context.Known.Roles.Kinds.Any(other =>
                other.Id != key && string.Equals(other.Vi, name, StringComparison.OrdinalIgnoreCase)
            )
        )
            return OverrideContent.Invalid(Vi, "Đã có chức danh tên này.", "A post with this name already exists.");
        return context.Known.FaultOf(post) is { } fault
            ? OverrideContent.Invalid(StandIns, fault.Vi, fault.En)
            : new(PostBook.ToJson(post), []);
    }

    public override string KeyOf(JsonElement typed) =>
        Slug.Create(new RuleFormValues(typed).TextOf(Vi) ?? "", Roles.Shipped.All);

    public override Text? FindContentError(string key, JsonElement content, OverrideContext context)
    {
        try
        {
            var post = PostBook.Read<PostKind>(content);
            if (post.Id != key)
                return new("Nội dung này của một chức danh khác.", "This content belongs to another post.");
            // the rights of a shipped post cannot be changed, and an office's post gets only rights that the form offers
            var rights = Roles.Shipped.Find(key)?.May ?? PostWords.GrantableRights;
            var hasExtraRights = post.May.Except(rights).Any();
            var isIncomplete = Roles.Shipped.IsKnown(key) ? rights.Except(post.May).Any() : post.At.IsEmpty;
            return hasExtraRights || isIncomplete ? RightsNotAllowed : context.Known.FaultOf(post);
        }
        catch (FormatException exception)
        {
            return new("Nội dung này không phải là một chức danh.", $"This is not a valid post: {exception.Message}");
        }
    }

    public override IEnumerable<UsedAt> FindUsages(WorkflowGraph graph, string key) =>
        [
            .. UnknownRoleOrPlace
                .PostsIn(graph)
                .Where(named => named.Who.Role == key)
                .Select(named => named.Node)
                .Concat(graph.UsesOf<KindUse>().Where(use => use.Use.OfPost == key).Select(use => (string?)use.Node.Id))
                .Distinct()
                .Select(node => new UsedAt(node)),
            .. graph
                .Papers.Where(paper => paper.Paper.Signs == key)
                .Select(paper => new UsedAt(paper.Node, paper.Paper.Name)),
        ];

    private static readonly Text RightsNotAllowed = new(
        "Chức danh này có quyền mà không giao ở đây được.",
        "This post has permissions that cannot be granted here."
    );

    internal static ImmutableArray<FieldOption> OrganisationTypeOptions { get; } =
    [.. OrganisationTypes.All.Select(type => new FieldOption(type, OrganisationTypes.LabelOf(type)))];

    private static string JsonNameOf(PostRight right) => JsonSerializer.SerializeToElement(right).GetString()!;

    private static JsonArray ToJsonArray(IEnumerable<string> words) => new([.. words.Select(word => (JsonNode)word)]);
}
