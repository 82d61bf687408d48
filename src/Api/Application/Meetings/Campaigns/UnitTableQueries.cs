using Procedures.Api.Application.Shared.Viewing;
using Procedures.Api.Storage.Meetings.Campaigns;
using Procedures.Api.Storage.Register;
using Procedures.Api.Storage.Rules;
using Procedures.Api.Storage.Schema.Tables;
using Procedures.Campaigns;
using Procedures.Definitions;
using Procedures.Running;
using Procedures.Steps;

namespace Procedures.Api.Application.Meetings.Campaigns;

/// <summary>Reads the columns beside a unit's own sub-cases, from today's register and the sub-cases' rows. Never loads a case's state.</summary>
[Singleton]
public sealed class UnitTableQueries(ScopeStore scopes, PersonStore persons, ReferenceDataCache referenceData)
{
    /// <param name="path">the unit's path: "/1/12/"</param>
    /// <returns>the text of each column, row by row</returns>
    public async Task<IReadOnlyList<IReadOnlyList<string>>> ReadAsync(
        Campaign campaign,
        IReadOnlyList<SubCaseRow> rows,
        string path,
        ViewContext context,
        CancellationToken cancel
    )
    {
        if (campaign.Table is not { Columns: { IsEmpty: false } columns } || rows.Count == 0)
            return [.. rows.Select(_ => Array.Empty<string>())];
        var current = referenceData.Current;
        var facts = columns.Any(column => column.IsOfRegister)
            ? await scopes.OrganisationsAsync(context.Today, cancel, path)
            : null;
        var definitions = campaign.Opens.Select(opens => current.Definitions.Latest(opens.Procedure)).ToArray();
        Value[][] values =
        [
            .. rows.Select(row =>
            {
                var caseValues = row.Shown is { } json ? JsonElement.Parse(json) : CaseJson.Empty;
                var registerValues =
                    facts is null || current.Directory.Find(row.Organisation) is not { } organisation
                        ? null
                        : new OrganisationValues(organisation, facts, current, context.Today);
                return columns
                    .Select(column =>
                        column.IsOfRegister
                            ? registerValues?.GetValue(column.Of) ?? Value.Empty
                            : Value.GetValue(caseValues, column.Id)
                    )
                    .ToArray();
            }),
        ];
        bool IsMember(int row, UnitColumn column) =>
            column.Typed.Split('.', 2) is [var step, var field]
            && definitions.ElementAtOrDefault(ScopeKey.From(rows[row].Row).Opens)?.Nodes.GetValueOrDefault(step)
                is HumanStep human
            && human.Field(field)?.Type == FieldType.Member;

        PersonId[] people =
        [
            .. values
                .Index()
                .SelectMany(row =>
                    row.Item.Zip(columns)
                        .Where(cell => IsMember(row.Index, cell.Second))
                        .Select(cell => cell.First.Whole)
                        .OfType<int>()
                )
                .Distinct()
                .Select(id => new PersonId(id)),
        ];
        var names = people.Length == 0 ? [] : await persons.NamesAsync(people, cancel);
        string NameOf(Value member) => member.Whole is { } id ? names.GetValueOrDefault(new(id), "") : "";
        return
        [
            .. values
                .Index()
                .Select(row =>
                    row.Item.Zip(columns, (value, column) =>
                            IsMember(row.Index, column) ? NameOf(value) : Format(value, context)
                        )
                        .ToArray()
                ),
        ];
    }

    private static string Format(Value value, ViewContext context) =>
        value.YesNo switch
        {
            true => context.Say("Có", "Yes"),
            false => "",
            null => value.Print(),
        };
}
