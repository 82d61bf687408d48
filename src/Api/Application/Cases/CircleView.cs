using Procedures.Api.Application.Shared;

namespace Procedures.Api.Application.Cases;

/// <summary>Who may know a need-to-know case, and who has looked at it.</summary>
/// <param name="Inside">the viewer may open the case itself</param>
/// <param name="Looks">for who heads the body that handles the case; null for all others</param>
/// <param name="MayAsk">he may be let in when he says why</param>
public sealed record CircleView(
    string Case,
    string Number,
    bool Inside,
    IReadOnlyList<KnowerView> People,
    IReadOnlyList<KnowerView> Past,
    IReadOnlyList<string> Involved,
    Page<AccessLogEntryView>? Looks,
    bool MayAsk
);

/// <param name="Part">handles, named, asked or inspects</param>
/// <param name="For">what he has to do with it, in words</param>
/// <param name="Until">null: as long as the work is his</param>
/// <param name="By">whose act brought him in</param>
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

/// <summary>Somebody's looks within an hour.</summary>
public sealed record AccessLogEntryView(string Name, DateTimeOffset First, DateTimeOffset Last, int Times);
