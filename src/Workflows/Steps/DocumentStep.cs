using Procedures.Definitions;
using Procedures.Organisations;
using Procedures.Papers;
using Procedures.Running;

namespace Procedures.Steps;

/// <summary>Issues a paper with a number from the paper register.</summary>
public sealed record DocumentStep(string Id, Text Label) : HumanStep(Id, Label)
{
    public const string Issued = "issued";

    public override string Kind => "document";
    public required IssuedDocument Document { get; init; }

    /// <summary>
    /// If the competence table names another decider on the date, the step refuses the date or reroutes the case
    /// (<see cref="HumanStep.Reroute"/>).
    /// </summary>
    public bool Competent { get; init; }

    internal override ImmutableArray<Field> KindFields => Document.Fields;
    public override IssuedDocument? Issues => Document;
    public override bool StandsAlone => true;
    public override Text? Act => new("Ban hành văn bản", "Issue the paper");
    public override string? CompetentAs => Competent && Reroute is not null ? Places.Decider : null;

    /// <summary>
    /// The paper's number and date are recorded in the book, so they cannot be corrected. In a step with many papers,
    /// each row has its own number and date.
    /// </summary>
    internal override ImmutableArray<string> Uncorrectable =>
        [.. new[] { Document.NumberField, Document.DateField, Document.Rows, EventDate }.OfType<string>()];

    public override IEnumerable<Use> Uses => [.. Use.Step("reroute", Reroute), .. Use.Decision("competent", Competent)];

    internal override IEnumerable<RecordPath> MergeFields =>
        [
            new("paper.number", RecordPath.Text, new($"Số {Document.Name.Vi}", $"{Document.Name.En}: number")),
            new("paper.date", RecordPath.Date, new($"Ngày {Document.Name.Vi}", $"{Document.Name.En}: date")),
        ];

    internal override JsonElement Fill(StepContext context) =>
        context.Chosen?.Id == Issued ? Document.FillNumbers(context) : context.Typed;

    internal override Settled? Settle(StepContext context, JsonElement data, Errors errors)
    {
        if (context.Chosen is not { } chosen)
            return null;
        Document.Check(context, data, errors);
        if (Competent)
            CheckCompetence(context, errors);
        return new Settled(chosen.Id)
        {
            Brings = errors.IsEmpty && chosen.Id == Issued ? Document.Issue(context, data) : [],
        };
    }

    /// <summary>
    /// Refuses a date on which the competence table names another body than the one that decided. Only the competent body may sign.
    /// </summary>
    private void CheckCompetence(StepContext context, Errors errors)
    {
        var atDecision = context.CompetenceBefore;
        var atSigning = context.Competence;
        if ((atDecision.Decider, atDecision.DeciderBody) != (atSigning.Decider, atSigning.DeciderBody))
            errors.Add(Document.DateField ?? "", atSigning.Describe(context.On, context.Facts.Organisations));
    }
}

internal static class DocumentKind
{
    public static readonly StepKind Kind = new(
        "Procedures.Document",
        new("Ban hành văn bản", "Document"),
        new("Lập văn bản theo mẫu, lấy số từ sổ, ký.", "Creates a paper from a template and numbers it for signing."),
        Read
    )
    {
        Icon = "file-badge",
        IsHuman = true,
        Outcomes = [new(DocumentStep.Issued, new("Đã ban hành", "Issued"))],
        DrawsOutcomes = true,
        Ports = StepKind.Overdue,
        Inputs =
        [
            StepInput.Json(
                "Document",
                InputEditor.Document,
                "Văn bản",
                "Document",
                "{\"code\": …, \"series\": …, \"issuer\": …, \"numberField\": …, \"dateField\": …}",
                "The paper that is issued"
            ),
            StepInput.YesNo(
                "Competent",
                "Đúng thẩm quyền",
                "Check competence",
                "Không nhận ngày mà bảng thẩm quyền chỉ tập thể khác",
                "Rejects a date on which another body has authority"
            ),
            StepInput.Text(
                "Reroute",
                InputEditor.Step,
                "Chuyển khi đổi thẩm quyền",
                "Reroute",
                "Bước tiếp theo khi ngày ký thuộc thẩm quyền tập thể khác",
                "The step to go to when another body is competent on the date of the paper"
            ),
            .. StepKind.HumanInputs,
            StepKind.OutcomesInput,
        ],
    };

    private static DocumentStep Read(Source activity, string id, Text label)
    {
        var source = activity["document"].Input;
        if (!source.IsObject)
            source.ReportError("Thiếu văn bản sẽ ban hành.", "Choose the paper to issue.");
        // a paper that the office has defined itself has no form number
        var formNumber = source["code"].Text is { Length: > 0 } given ? given : null;
        var document = new IssuedDocument(
            formNumber ?? id,
            source.Label(formNumber ?? label.Vi),
            source["series"].Text ?? "",
            source["issuer"].Text ?? "",
            source["numberField"].Text,
            source["dateField"].Text,
            source["template"].Text,
            source["rows"].Text
        )
        {
            Signs = source["signs"].Text,
            Grounds = source["grounds"].Texts,
            List = source["list"].Flag,
            Wording = PaperWording.Read(source["wording"]),
            Html = source["html"].Text,
        };
        return StepReader.ReadHumanStep(
            activity,
            new DocumentStep(id, label)
            {
                Document = document,
                Competent = activity["competent"].Input.Flag,
                Reroute = activity["reroute"].Input.Text,
                EventDate = document.Rows is null ? document.DateField : null,
            },
            Kind
        );
    }
}
