using Procedures.Api.Storage.Access;
using Procedures.Api.Storage.Access.Users;

namespace Procedures.Api.Application.Shared.Auditing;

/// <summary>A kind of entry in the audit log. Declare it in a static field, and keep it for old rows when nothing writes it any more.</summary>
public sealed record AuditAct(string Code, Func<AuditLogRow, AuditWords, Text> Sentence) : IAuditAct
{
    /// <summary>The short name in the history of a member, an organisation or a paper.</summary>
    public Text Title { get; init; } = new(Code);

    public bool ChangesRegister { get; init; }

    /// <summary>Whether every secretary and inspection head can read its entries.</summary>
    public bool ConcernsAllCommittees { get; init; }

    /// <summary>False if the act stores something else in the column for the reason.</summary>
    public bool HasReason { get; init; } = true;
}
