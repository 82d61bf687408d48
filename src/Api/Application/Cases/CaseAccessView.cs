using Procedures.Api.Application.Shared;

namespace Procedures.Api.Application.Cases;

/// <summary>The people with access to a restricted case, and those who have opened it.</summary>
/// <param name="Inside">the viewer may open the case itself</param>
/// <param name="Looks">the access log, for the head of the body that handles the case; null for everybody else</param>
/// <param name="MayAsk">the viewer can get access by giving a reason</param>
public sealed record CaseAccessView(
    string Case,
    string Number,
    bool Inside,
    IReadOnlyList<KnowerView> People,
    IReadOnlyList<KnowerView> Past,
    IReadOnlyList<string> Involved,
    Page<AccessLogEntryView>? Looks,
    bool MayAsk
);

/// <summary>A person or a body with access to a restricted case.</summary>
/// <param name="Part">handles, named, asked, inspects or keeps</param>
/// <param name="For">the person's part in the case, in words</param>
/// <param name="Until">null: as long as the person has the task</param>
/// <param name="By">whose action gave the person access</param>
public sealed record KnowerView(
    string Name,
    string? Post,
    string Part,
    string For,
    DateTimeOffset From,
    DateTimeOffset? Until,
    string? Why,
    string By
);

/// <summary>The times that one person opened the case within an hour.</summary>
public sealed record AccessLogEntryView(string Name, DateTimeOffset First, DateTimeOffset Last, int Times);
