using Microsoft.EntityFrameworkCore;
using Procedures.Api.Storage.Access.Secrecy;
using Procedures.Api.Storage.Database;
using Procedures.Api.Storage.Rules;
using Procedures.Api.Storage.Schema.Tables;
using Procedures.Definitions;
using Procedures.Steps;

namespace Procedures.Api.Storage.Reports.Search;

/// <summary>A paper with the case that issued it. One that a clerk noted in the register has no case.</summary>
public sealed record FoundPaper(PaperRow Row, string? Procedure, string? SubjectName, PersonId? Subject = null);

/// <summary>
/// Finds papers by number. Restricted papers are never found: the people with access must open the case instead.
/// </summary>
[Singleton]
public sealed class PaperSearchStore(IDatabase database, ReferenceDataCache referenceData)
{
    /// <summary>Finds the papers of the cases that the reader sees, and those recorded in the registers that the reader keeps.</summary>
    public async Task<List<FoundPaper>> FindAsync(ReadScope scope, int serial, OrganisationId[] keptRegisters)
    {
        await using var db = database.Open();
        var cipher = db.Cipher;
        var numbered = db.Papers.Where(row => row.Serial == serial);
        var ofCases = await numbered
            .Join(
                db.CasesVisibleTo(scope with { HidesRestricted = true }),
                paper => paper.CaseId,
                @case => @case.Id,
                (paper, @case) =>
                    new FoundPaper(paper, @case.Procedure, cipher.Decrypt(@case.SubjectName), @case.SubjectPerson)
            )
            .ToListAsync();
        var withoutCase = await numbered
            .Where(row => row.CaseId == null && keptRegisters.Contains(row.Issuer))
            .Select(row => new FoundPaper(row, null, null, null))
            .ToListAsync();
        var unrestricted = ofCases
            .GroupBy(paper => (paper.Procedure, paper.Row.Step, paper.Row.Code))
            .Where(sameKind => !IsRestricted(sameKind.First()));
        return [.. unrestricted.SelectMany(sameKind => sameKind), .. withoutCase];
    }

    /// <summary>A paper counts as restricted if any version of its procedure restricts it.</summary>
    private bool IsRestricted(FoundPaper paper) =>
        referenceData
            .Current.Definitions.AllOf(paper.Procedure!)
            .Any(version =>
                (version.Nodes.GetValueOrDefault(paper.Row.Step) is HumanStep step && step.Class.IsNeedToKnow())
                || version.Dossier.Any(line => line.Code == paper.Row.Code && line.Class.IsNeedToKnow())
            );
}
