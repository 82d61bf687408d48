namespace Procedures.Organisations;

/// <summary>Describes a post and its rights to the person who assigns it.</summary>
public static class PostWords
{
    /// <summary>What every holder may read.</summary>
    private static readonly Text ReadAccessSentence = new(
        "Xem được hồ sơ của tổ chức mình và cấp dưới, trừ hồ sơ hạn chế",
        "Can view cases in the organisation and its units, except restricted cases"
    );

    /// <summary>The rights that an office may give to its own posts. The other rights belong only to shipped posts.</summary>
    public static readonly ImmutableArray<PostRight> GrantableRights =
    [
        PostRight.Lead,
        PostRight.KeepMembers,
        PostRight.Inspect,
    ];

    public static Text Describe(PostRight right) =>
        right switch
        {
            PostRight.Lead => new(
                "Mỗi sáng được báo việc chậm của tổ chức mình và cấp dưới trực tiếp, nhắc được người đang giữ việc",
                "Is notified each morning of overdue tasks in the organisation and its direct units, and can "
                    + "follow up with assignees"
            ),
            PostRight.KeepMembers => new(
                "Sửa được danh sách đảng viên và chi bộ của tổ chức mình và cấp dưới",
                "Can edit members and cells in the organisation and its units"
            ),
            PostRight.KeepRegister => new(
                "Sửa được danh sách tổ chức và đảng viên của toàn tỉnh",
                "Can edit organisations and members across the province"
            ),
            PostRight.Inspect => new(
                "Thuộc ủy ban kiểm tra: được giao hồ sơ kỷ luật, xem được kỷ luật ở cấp dưới",
                "Belongs to the inspection commission: handles disciplinary cases and can view sanctions at "
                    + "lower levels"
            ),
            PostRight.Administer => new(
                "Cấp tài khoản, sửa quy trình và quy định",
                "Can create accounts and edit procedures and rules"
            ),
        };

    /// <summary>Describes a post: where it exists, who steps in, and its holder's duties and rights.</summary>
    public static Text Describe(PostKind post, Roles roles) =>
        new(Describe(post, roles, Language.Vietnamese), Describe(post, roles, Language.English));

    private static string Describe(PostKind post, Roles roles, Language language)
    {
        string JoinLabels(IEnumerable<Text> labels) =>
            string.Join(", ", labels.Select(label => label.In(language).LowerFirst()));
        var places = JoinLabels(post.At.Select(OrganisationTypes.LabelOf));
        var standIns = JoinLabels(post.StandIns.Select(roles.LabelOf));
        string?[] sentences =
        [
            post.Name.In(language),
            post.Retired ? language.Say("Thôi dùng, không giao mới", "Retired, no longer assigned") : null,
            post.At.IsEmpty
                ? language.Say("Do hồ sơ nêu tên", "Assigned within a case")
                : $"{language.Say("Có ở", "At")}: {places}",
            post.Does is { } does ? does.In(language) : null,
            post.StandIns.IsEmpty
                ? null
                : $"{language.Say("Làm thay khi vắng", "Stand-ins during an absence")}: {standIns}",
            post.At.IsEmpty ? null : ReadAccessSentence.In(language),
            .. post.May.Select(right => Describe(right).In(language)),
        ];
        return string.Join(" ", sentences.OfType<string>().Select(entry => entry.TrimEnd('.') + "."));
    }
}
