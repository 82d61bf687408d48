using Procedures.Api.Application.Papers.Books;
using Procedures.Api.Application.Papers.Printing;
using Procedures.Api.Application.Reports.Figures;
using Procedures.Api.Application.Reports.Figures.Forms;
using Procedures.Api.Application.Reports.Leading;
using Procedures.Api.Application.Reports.Requests;
using Procedures.Api.Application.Shared.Viewing;
using Procedures.Api.Storage.Rules;
using Procedures.Organisations;
using Procedures.Papers;
using Fields = System.Collections.Generic.Dictionary<string, object?>;

namespace Procedures.Api.Application.Reports.Upwards;

/// <summary>The draft of a report to the level above.</summary>
/// <param name="Addressee">the committee above; null for the province</param>
/// <param name="Html">the paper, in Vietnamese</param>
public sealed record UpwardReport(OrganisationReference Unit, UpwardPeriod Period, string? Addressee, string Html)
{
    public string Title => $"Báo cáo {Period.Name.Vi}, {Unit.Name}";
}

/// <summary>
/// Drafts a unit's report for a period from its records. The user still has to type the assessment and the next tasks.
/// </summary>
[Singleton]
public sealed class UpwardReports(
    UpwardFigures figures,
    PaperRegisterQueries papers,
    OverdueQueries overdue,
    RequestBoards requests,
    TemplateCatalogue templates,
    ReferenceDataCache referenceData,
    ViewContexts views
)
{
    /// <summary>Offices store their own wording under this name.</summary>
    internal const string Template = "half-year-figures";

    /// <summary>More papers than this are counted by series.</summary>
    private const int MaxListedPapers = 100;

    private const int MaxNamedPlaces = 5;

    /// <summary>Returns null if the viewer may not see the unit, or if the period has not begun.</summary>
    /// <param name="unit">null: the viewer's highest</param>
    /// <param name="period">null: last month, or this month if the register began in it</param>
    public async Task<UpwardReport?> DraftAsync(
        Viewer viewer,
        int? unit,
        UpwardPeriod? period,
        CancellationToken cancel = default
    )
    {
        var context = views.Context(viewer, Language.Vietnamese);
        var today = context.Today;
        if (FigureQueries.UnitOf(viewer, unit, context) is not { } reportingUnit || period?.Days.First > today)
            return null;
        var month = UpwardPeriod.MonthOf(today);
        period ??=
            await figures.RegisterStartAsync(reportingUnit, today, cancel) < month.Days.First ? month.Before() : month;

        var heading = FormFiles.HeadingOf(reportingUnit, context.Organisations, context.Now);
        var fields = await figures.BuildAsync(reportingUnit, period, context, cancel);
        fields["period"] = period.Name.Vi;
        fields["thisPeriod"] = period.Name.Vi.UpperFirst();
        fields["lastPeriod"] = period.Before().Name.Vi.UpperFirst();
        fields["nextPeriod"] = period.NextName().Vi;
        fields["today"] = today.Print();
        fields["issued"] = await IssuedPapersAsync(reportingUnit, period, context, cancel);
        fields["late"] = await OverdueStepsAsync(reportingUnit, context);
        var totals = await requests.TotalsAsync(viewer, reportingUnit, period.Days, context.Language, cancel);
        fields["requests"] = totals.Select(FieldsOf).ToList();
        fields["paper"] = PaperValues(reportingUnit, heading, context);
        var html = templates.On(referenceData.Current.Overrides, today).Print(Template, fields);
        return new(context.Organisation(reportingUnit), period, heading.Above, PastedSigns.Replace(html));
    }

    /// <summary>The unit's papers of the period, without restricted ones. Null if the viewer may not read its register.</summary>
    private async Task<Fields?> IssuedPapersAsync(
        OrganisationId unit,
        UpwardPeriod period,
        ViewContext context,
        CancellationToken cancel
    )
    {
        if (!context.Viewer.ManagesPapersOf(unit, context.Organisations))
            return null;
        var found = new List<(string Series, PaperLineView Line)>();
        foreach (var book in await papers.BooksAsync(unit, context.Language, cancel))
        {
            var query = new PaperQuery(
                unit.Value,
                book.Series,
                book.Begins,
                From: period.Days.First,
                To: period.Days.Last
            );
            await foreach (
                var line in papers.AllAsync(context.Viewer, query, descending: false, context.Language, cancel)
            )
                if (
                    line is { IsRestricted: false, State: PaperState.Issued or PaperState.Outside or PaperState.Lapsed }
                )
                    found.Add((book.Series, line));
        }
        if (found.Count > MaxListedPapers)
        {
            var series = found
                .CountBy(paper => paper.Series)
                .Select(count => new Fields { ["name"] = count.Key, ["count"] = context.Number(count.Value) });
            return new() { ["series"] = series.ToList() };
        }
        var rows =
            from paper in found
            let line = paper.Line
            orderby line.Date
            let about = string.Join(' ', new[] { line.Kind, line.About }.OfType<string>())
            select new Fields
            {
                ["number"] = line.Written,
                ["date"] = line.Date?.Print(),
                ["about"] = line.State == PaperState.Lapsed ? $"{about} ({line.StateWords.LowerFirst()})" : about,
            };
        return new() { ["papers"] = rows.ToList() };
    }

    /// <summary>The tasks that are overdue today, by step. No earlier state of them is kept.</summary>
    private async Task<List<Fields>> OverdueStepsAsync(OrganisationId unit, ViewContext context)
    {
        var late = await overdue.ReadAsync(unit, context.Today);
        return
        [
            .. from item in late.List(new OverdueFilter(unit))
            group item by OverdueFilter.StepOf(item) into step
            let oldest = step.First()
            let places = step.Select(item => item.Case.Organisation).Distinct().ToArray()
            select new Fields
            {
                ["name"] = $"{late.ProcedureName(oldest).Vi}: {late.StepName(oldest).Vi.LowerFirst()}",
                ["count"] = context.Number(step.Count()),
                ["due"] = oldest.Due.Print(),
                ["places"] =
                    places.Length > MaxNamedPlaces
                        ? $"{context.Number(places.Length)} tổ chức"
                        : string.Join("; ", places.Select(context.OrganisationName)),
            },
        ];
    }

    private static Fields FieldsOf(RequestTotalsView request) =>
        new()
        {
            ["name"] = request.Name,
            ["sentOn"] = request.SentOn.Print(),
            ["due"] = request.Due.Print(),
            ["coverage"] = request.Coverage?.Words,
            ["questions"] = request
                .Questions.Select(question => new Fields
                {
                    ["name"] = question.Text,
                    ["total"] = question.Total.Words,
                    ["source"] = question.Source,
                })
                .ToList(),
        };

    /// <summary>The signer is the unit's secretary. Nobody is named if the post is vacant.</summary>
    private static Fields PaperValues(OrganisationId unit, FormHeading heading, ViewContext context)
    {
        var tree = context.Organisations;
        var today = context.Today;
        var isCell = OrganisationTypes.IsCell(tree.TypeAt(unit, today));
        var signer = tree.PostAt(unit, isCell ? Roles.CellSecretary : Roles.CommitteeSecretary, today).FirstOrDefault();
        var hasStandingCommittee = unit == tree.Root || !tree.Body(unit, Bodies.StandingCommittee, today).IsEmpty;
        var committee = hasStandingCommittee ? "T/M BAN THƯỜNG VỤ" : "T/M ĐẢNG ỦY";
        var fields = new Fields
        {
            ["issuer"] = heading.Issuer.ToUpperInvariant(),
            ["place"] = heading.Place,
            ["series"] = isCell ? "BC/CB" : $"BC/{tree.Get(unit).Symbol ?? (unit == tree.Root ? "TU" : "ĐU")}",
            ["date"] = string.Create(
                CultureInfo.InvariantCulture,
                $"ngày {today:dd} tháng {(today.Month < 3 ? "0" : "")}{today.Month} năm {today.Year}"
            ),
            ["body"] = isCell ? "T/M CHI BỘ" : committee,
            ["post"] = "BÍ THƯ",
        };
        if (heading.Above is { } above)
        {
            fields["above"] = above.ToUpperInvariant();
            fields["aboveName"] = above;
        }
        if (signer is not null)
            fields["signer"] = PersonNames.FixCapitalisation(signer.Name);
        return fields;
    }
}
