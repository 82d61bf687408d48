using Procedures.Api.Application.Shared.Viewing;
using Procedures.Organisations;

namespace Procedures.Api.Application.Register;

/// <summary>A node of the tree on the case clock's day.</summary>
/// <param name="Members">members counted in it and below</param>
/// <param name="Above">the ancestors, nearest first</param>
/// <param name="Kind">the id of its kind (loại hình)</param>
/// <param name="Place">the place that its papers name</param>
/// <param name="Symbol">the text after the type in the numbers of its papers</param>
/// <param name="ProvisionalCode">the code was generated and may be replaced</param>
/// <param name="Path">"Chi bộ thôn 3, Đảng bộ xã A"</param>
public sealed record OrganisationView(
    int Id,
    string Code,
    string Name,
    string Type,
    string TypeName,
    int? Parent,
    string? Area,
    IReadOnlyList<string> Flags,
    int? Members,
    int Children,
    IReadOnlyList<OrganisationReference> Above,
    string Path,
    IReadOnlyList<PostView> Posts,
    string? Kind = null,
    string? KindName = null,
    string? Place = null,
    string? Symbol = null,
    TermView? Term = null,
    bool ProvisionalCode = false,
    DateOnly? Founded = null,
    DateOnly? Dissolved = null
);

/// <summary>A body of a committee, such as its standing committee, with its members.</summary>
public sealed record BodyView(string Id, string Name, IReadOnlyList<BodyMember> Members);

/// <summary>The term of a committee: its name and first day.</summary>
public sealed record TermView(DateOnly From, string Name);

/// <summary>Somebody's post. <c>Name</c> is the post's name. <c>Person</c> and <c>Holder</c> are the person's id and name.</summary>
public sealed record PostView(
    string Role,
    string Name,
    OrganisationReference Organisation,
    int Person,
    string Holder,
    DateOnly From,
    DateOnly? To,
    bool Absent
);
