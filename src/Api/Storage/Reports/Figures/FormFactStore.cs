using System.Collections.Frozen;
using Procedures.Api.Storage.Cases.History;
using Procedures.Api.Storage.Database;
using Procedures.Api.Storage.Meetings.Ratings;
using Procedures.Api.Storage.Rules;
using Procedures.Api.Storage.Schema;
using Procedures.Api.Storage.Schema.Tables;
using Procedures.Definitions;
using Procedures.Figures;
using Procedures.Figures.Forms;
using Procedures.Organisations;
using Procedures.Running;

namespace Procedures.Api.Storage.Reports.Figures;

/// <summary>Reads what report forms count besides members: ratings, awards, badges, cards, and the data entered at admission.</summary>
[Singleton]
public sealed class FormFactStore(IDatabase database, RatingStore ratings, ReferenceDataCache referenceData)
{
    private const string IsValid =
        "(r.state is null or r.state = 'under-review') and not exists (select 1 from records n where n.replaces = r.id)";

    private static readonly Statement ReadKind = new(
        $"select r.organisation, r.unit_path, r.data from records r where r.kind = $1:text and r.{RecordRow.DayIndexFilter} and r.valid_from >= $2:day and r.valid_from <= $3:day and {IsValid}"
    );

    // only a case issues cards; an import brings in cards that people already have
    private static readonly Statement ReadCards = new(
        $"select r.organisation, r.unit_path, r.data from records r where r.kind = '{RecordKinds.Card}' and r.number is not null and r.cause like '%/%' and r.valid_from >= $1:day and r.valid_from <= $2:day and {IsValid}"
    );

    private static readonly ManyStatement ReadCases = new(
        $"select id, subject_person from {CaseRows.ForAnybody} c where procedure = $1:text and subject_person in ($keys:int) order by opened_at"
    );

    // the applicant's personal data is in the first entries
    private static readonly ManyStatement ReadFirstEntries = new(
        $"select {Entries.Columns}, case_id from case_events where number <= 4 and case_id in ($keys:case)"
    );

    /// <summary>Returns a period's counts, by the organisation where each was recorded.</summary>
    public async Task<ImmutableArray<NotedFigure>> ListAsync(FigurePeriod period, CancellationToken cancel)
    {
        var counts = new Dictionary<(OrganisationId, string), long>();
        foreach (var (path, count) in (await ratings.CountAsync(RatingForm.YearOf(period), cancel)).All)
            Add(UnitPaths.LastOrNull(path), RatingForm.FigureOf(count.Object, count.Grade), count.Count);
        await database.ReadAsync(
            cancel,
            new(ReadKind.With(RecordKinds.Award, period.First, period.Last), row =>
                CountRecord(row, data => ServiceForm.AwardOf(!row.IsNull(0), Value.GetValue(data, "form").Print()))
            ),
            new(ReadKind.With(RecordKinds.Badge, period.First, period.Last), row =>
                CountRecord(row, data =>
                    Value.GetValue(data, "milestone").Whole is { } years ? ServiceForm.BadgeOf(years) : null
                )
            ),
            new(ReadCards.With(period.First, period.Last), row =>
                CountRecord(row, data => Value.GetValue(data, "reason").Print() switch
                    {
                        // an incoming member's card was issued elsewhere
                        "brought" => null,
                        var reason => ServiceForm.CardsOf(isReplacement: reason is not ("" or "new")),
                    })
            )
        );
        return [.. counts.Select(pair => new NotedFigure(pair.Key.Item1, pair.Key.Item2, pair.Value))];

        void CountRecord(Row row, Func<JsonElement, string?> figureOf)
        {
            using var data = JsonDocument.Parse(row.Text(2));
            if (figureOf(data.RootElement) is { } figure)
                Add(row.OrganisationOrNull(0) ?? UnitPaths.LastOrNull(row.Text(1)), figure, 1);
        }

        void Add(OrganisationId? place, string figure, long count)
        {
            if (place is { } at)
                counts[(at, figure)] = counts.GetValueOrDefault((at, figure)) + count;
        }
    }

    /// <summary>Returns people's data from their admission forms. People who joined without a case are left out.</summary>
    public async Task<IReadOnlyDictionary<PersonId, AdmittedPerson>> AdmissionsAsync(
        IEnumerable<PersonId> people,
        CancellationToken cancel
    )
    {
        var cases = new Dictionary<CaseId, PersonId>();
        var admissions = referenceData.Current.Definitions.ProceduresFeeding(FigureFeed.Admissions);
        PersonId[] admitted = [.. people];
        var caseQueries = admissions.SelectMany(procedure =>
            ReadCases.BuildQueries(admitted, row => cases[row.Case(0)] = row.Person(1), procedure)
        );
        await database.ReadAllAsync(caseQueries, cancel);
        var formData = new Dictionary<PersonId, AdmittedPerson>();
        Query[] entryQueries = [.. ReadFirstEntries.BuildQueries(cases.Keys, row =>
            {
                foreach (var done in Entries.Read(row).Events.OfType<WorkItemCompleted>())
                    if (done.Data.Property("education") is { } education)
                        formData[cases[row.Case(8)]] = new(
                            Value.GetValue(done.Data, "youthUnion").YesNo,
                            Value.From(education).Print(),
                            Value.GetValue(done.Data, "religion").Print()
                        );
            })];
        await database.ReadAllAsync(entryQueries, cancel);
        return formData.ToFrozenDictionary();
    }
}
