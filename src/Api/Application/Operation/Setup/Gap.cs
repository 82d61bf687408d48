namespace Procedures.Api.Application.Operation.Setup;

/// <summary>Something that a procedure in use needs and the office has not entered.</summary>
/// <param name="Unit">the organisation directly below the province where it is missing, or the province</param>
/// <param name="Page">where it is fixed</param>
internal sealed record Gap(GapKind Kind, OrganisationId Unit, Text Sentence, string Page);

/// <param name="Action">the label of the link to the fix</param>
/// <param name="Blocks">a case cannot go on, or its emails reach nobody. Otherwise somebody else has to do the work</param>
internal sealed record GapKind(string Id, Text Action, bool Blocks = true)
{
    public static readonly GapKind Rule = new("rule", new("Bổ sung quy định", "Enter the value"));
    public static readonly GapKind Body = new("body", new("Ghi ủy viên", "Enter the members"));
    public static readonly GapKind Post = new("post", new("Giao chức danh", "Assign the posts"));
    public static readonly GapKind PostWithStandIn = Post with { Blocks = false };
    public static readonly GapKind Account = new("account", new("Cấp tài khoản", "Create the accounts"));
    public static readonly GapKind Address = new("address", new("Ghi địa chỉ thư", "Enter the addresses"));

    /// <summary>
    /// Ordinary work goes on, and accounts are confirmed after the rollout. So this gap does not block the setup.
    /// </summary>
    public static readonly GapKind Confirmation = new(
        GapView.Confirmation,
        new("Nhờ xác nhận tài khoản", "Have the accounts confirmed"),
        Blocks: false
    );
}

/// <param name="Kind">rule, body, post, account, address or confirmation</param>
/// <param name="Blocks">a case cannot go on, or its emails reach nobody. Otherwise somebody else has to do the work</param>
/// <param name="Page">where it is fixed</param>
public sealed record GapView(
    string Kind,
    bool Blocks,
    int Unit,
    string UnitName,
    string Words,
    string Action,
    string Page
)
{
    public const string Confirmation = "confirmation";
}
