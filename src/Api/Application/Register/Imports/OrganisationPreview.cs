using Procedures.Api.OfficeFiles.Imports;
using Procedures.Api.Storage.Cases.History;
using Procedures.Api.Storage.Database;
using Procedures.Api.Storage.Register.Imports;
using Procedures.Api.Storage.Rules;
using Procedures.Organisations;
using Procedures.Organisations.Matching;

namespace Procedures.Api.Application.Register.Imports;

/// <summary>
/// Compares a list of organisations with the tree, and stores a preview of what each line would do. A province has about 6,000
/// organisations, so they fit into memory.
/// </summary>
[Singleton]
public sealed class OrganisationPreview(IDatabase database, CaseClock clock)
{
    private const int BatchSize = 500;

    public async Task<(ImportCounts Counts, ImportHead Head)> PreviewAsync(
        Import import,
        IListFile file,
        ReferenceData referenceData,
        DateOnly asOf,
        CancellationToken cancel
    )
    {
        var directory = referenceData.Directory;
        OrganisationLine[] lines = [.. file.Organisations()];
        OrganisationLine[] validLines = [.. lines.Where(line => line.Skipped is null && line.Faults.IsEmpty)];
        var matched = new OrganisationMatching([.. validLines.Select(ToListed)], directory, asOf, clock.Now)
            .MatchAll()
            .Zip(validLines)
            .ToDictionary(pair => pair.Second.At, pair => pair.First);
        var staged = lines
            .Select(
                (line, index) => Stage(index + 1, line, matched.GetValueOrDefault(line.At), import.Reach, directory)
            )
            .ToArray();
        var counts = staged.CountBy(line => line.State.Id()).ToDictionary();
        foreach (var block in staged.Chunk(BatchSize))
            await ImportLineStore.AddAsync(database, import.Number, block, cancel);
        return (ImportCounts.From(counts), ImportHeads.Convert(file.Head));
    }

    private static ListedOrganisation ToListed(OrganisationLine line) =>
        new(
            line.Code,
            line.Provisional,
            line.Name,
            line.Parent,
            line.NameEn,
            line.Type,
            line.Kind,
            line.Area,
            line.Flags,
            line.Founded,
            line.Members
        );

    private static StagedLine Stage(
        int number,
        OrganisationLine line,
        MatchedOrganisation? matched,
        OrganisationId reach,
        OrganisationDirectory directory
    )
    {
        var staged = new StagedLine(number, line.At, RowState.Error, line.Name);
        if (line.Skipped is { } skipReason)
            return staged with
            {
                State = RowState.Skipped,
                RemarksJson = RemarksJsonOf([], SkipReasons.Describe(skipReason)),
            };
        if (matched is null)
            return staged with { RemarksJson = RemarksJsonOf([], line.Faults[0].Words) };
        if (
            matched.State is RowState.New or RowState.Changed
            && reach != directory.Root
            && !MayChange(matched.Organisation!, reach, directory)
        )
            return staged with
            {
                RemarksJson = RemarksJsonOf(
                    [],
                    new(
                        "Đồng chí chỉ thêm, sửa được chi bộ trực thuộc tổ chức của mình.",
                        "You can only add or change cells under your own organisation."
                    )
                ),
            };
        return staged with
        {
            State = matched.State,
            Organisation = matched.Organisation?.Id,
            Line = ImportJson.Write(ToListed(line)),
            RemarksJson =
                matched.Changes.IsEmpty && matched.Reason is null
                    ? null
                    : RemarksJsonOf(matched.Changes, matched.Reason),
        };
    }

    private static bool MayChange(Organisation organisation, OrganisationId reach, OrganisationDirectory directory) =>
        OrganisationTypes.IsCell(organisation.Types[^1].Value)
        && organisation.Parents[^1].Value is { } above
        && directory.Find(above) is not null
        && directory.IsWithin(above, reach, organisation.Parents[^1].From)
        && (
            directory.Find(organisation.Id) is null
            || directory.IsWithin(organisation.Id, reach, organisation.Parents[^1].From)
        );

    private static string RemarksJsonOf(ImmutableArray<FieldChange> changes, Text? reason) =>
        ImportJson.Write(new LineRemarks(changes, reason));
}
