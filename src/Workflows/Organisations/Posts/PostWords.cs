namespace Procedures.Organisations;

/// <summary>Describes a post and its rights to the person who assigns it.</summary>
public static class PostWords
{
    /// <summary>What every holder may read.</summary>
    private static readonly Text Reads = new(
        "Xem được hồ sơ của tổ chức mình và cấp dưới, trừ hồ sơ hạn chế",
        "Reads the cases of the organisation and below, except restricted ones"
    );

    /// <summary>The rights that an office may give to its own posts. The other rights belong only to shipped posts.</summary>
    public static readonly ImmutableArray<PostRight> ToGive =
    [
        PostRight.Lead,
        PostRight.KeepMembers,
        PostRight.Inspect,
    ];

    public static Text Of(PostRight right) =>
        right switch
        {
            PostRight.Lead => new(
                "Mỗi sáng được báo việc chậm của tổ chức mình và cấp dưới trực tiếp, nhắc được người đang giữ việc",
                "Is told each morning what is late in the organisation and directly below, and reminds who holds it"
            ),
            PostRight.KeepMembers => new(
                "Sửa được danh sách đảng viên và chi bộ của tổ chức mình và cấp dưới",
                "Keeps the members and cells of the organisation and below"
            ),
            PostRight.KeepRegister => new(
                "Sửa được danh sách tổ chức và đảng viên của toàn tỉnh",
                "Keeps the organisations and members of the whole province"
            ),
            PostRight.Inspect => new(
                "Thuộc ủy ban kiểm tra: được giao hồ sơ kỷ luật, xem được kỷ luật ở cấp dưới",
                "Belongs to the inspection commission: gets discipline cases, reads the sanctions below"
            ),
            PostRight.Administer => new(
                "Cấp tài khoản, sửa quy trình và quy định",
                "Gives out accounts, edits procedures and rules"
            ),
        };

    /// <summary>Describes a post: where it exists, who steps in, and its holder's duties and rights.</summary>
    public static Text Of(PostKind post, Roles roles) =>
        new(Of(post, roles, Language.Vietnamese), Of(post, roles, Language.English));

    private static string Of(PostKind post, Roles roles, Language language)
    {
        string?[] sentences =
        [
            post.Name.In(language),
            post.Retired ? language.Say("Thôi dùng, không giao mới", "Not given any more") : null,
            post.At.IsEmpty
                ? language.Say("Do hồ sơ nêu tên", "Named by a case")
                : $"{language.Say("Có ở", "At")}: {string.Join(", ", post.At.Select(type => OrganisationTypes.LabelOf(type).In(language).LowerFirst()))}",
            post.Does is { } does ? does.In(language) : null,
            post.StandIns.IsEmpty
                ? null
                : $"{language.Say("Làm thay khi vắng", "Steps in when nobody is there")}: {string.Join(", ", post.StandIns.Select(role => roles.LabelOf(role).In(language).LowerFirst()))}",
            post.At.IsEmpty ? null : Reads.In(language),
            .. post.May.Select(right => Of(right).In(language)),
        ];
        return string.Join(" ", sentences.OfType<string>().Select(entry => entry.TrimEnd('.') + "."));
    }
}
