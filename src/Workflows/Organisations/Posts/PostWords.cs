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
    public static Text Of(PostKind post, Roles roles) => new(Of(post, roles, false), Of(post, roles, true));

    private static string Of(PostKind post, Roles roles, bool en)
    {
        string?[] said =
        [
            en ? post.Name.En : post.Name.Vi,
            post.Retired
                ? en
                    ? "Not given any more"
                    : "Thôi dùng, không giao mới"
                : null,
            post.At.IsEmpty
                ? en
                    ? "Named by a case"
                    : "Do hồ sơ nêu tên"
                : $"{(en ? "At" : "Có ở")}: {string.Join(", ", post.At.Select(type => OrganisationTypes.NameOf(type, en).LowerFirst()))}",
            post.Does is { } does
                ? en
                    ? does.En
                    : does.Vi
                : null,
            post.StandIns.IsEmpty
                ? null
                : $"{(en ? "Steps in when nobody is there" : "Làm thay khi vắng")}: {string.Join(", ", post.StandIns.Select(role => roles.NameOf(role, en).LowerFirst()))}",
            post.At.IsEmpty ? null
            : en ? Reads.En
            : Reads.Vi,
            .. post.May.Select(right => en ? Of(right).En : Of(right).Vi),
        ];
        return string.Join(" ", said.OfType<string>().Select(entry => entry.TrimEnd('.') + "."));
    }
}
