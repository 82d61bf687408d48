using Procedures.Definitions;
using Procedures.Running;

namespace Procedures.Steps;

/// <summary>Emails posts or persons of the case.</summary>
/// <param name="Subject">null: none is configured, and the step's name is used</param>
/// <param name="Body">null: the same default as for the subject</param>
public sealed record NoticeStep(string Id, Text Label, ImmutableArray<Who> To, Text? Subject, Text? Body)
    : Node(Id, Label)
{
    /// <summary>Path to rows. Each row gets its own email, sent to the people whom it names. Null: one email for all.</summary>
    public string? Each { get; init; }

    public override string Kind => "notice";

    public override bool OnlySends => true;

    public override ImmutableArray<Who> MailsTo => To;
    public override IEnumerable<Use> Uses =>
        [
            .. Use.Value("each", Each),
            .. Use.Mail("to", To, "mail", Subject, Body).Select(use => Each is null ? use : ForEachRow(use, Each)),
        ];

    private static Use ForEachRow(Use use, string rows) =>
        use is PostsUse posts ? posts with { Each = rows } : Use.InRows(use, rows);

    public override IEnumerable<(string Path, Text? Words)> Texts => [("mail.subject", Subject), ("mail.text", Body)];

    internal override void Arrive(Run run, Token token, Returned? returned)
    {
        run.Notices.Notify(token, this);
        base.Arrive(run, token, returned);
    }
}

internal static class NoticeKind
{
    public static readonly StepKind Kind = new(
        "Procedures.Notice",
        new("Thông báo", "Notice"),
        new(
            "Gửi thư điện tử cho chức danh hoặc người của hồ sơ.",
            "Sends an email to post holders or people from the case."
        ),
        (activity, id, label) =>
            new NoticeStep(
                id,
                label,
                StepReader.ReadWhoList(activity["to"].Input),
                activity["mail"].Input["subject"].ReadLocalizedText(),
                activity["mail"].Input["text"].ReadLocalizedText()
            )
            {
                Each = activity["each"].Input.Text,
            }
    )
    {
        Icon = "mail",
        Ports = StepKind.Done,
        Inputs =
        [
            StepInput.Json("To", InputEditor.Who, "Gửi cho", "To", "Danh sách chức danh và nơi", "Posts and levels"),
            StepInput.Json(
                "Mail",
                InputEditor.Mail,
                "Nội dung thư",
                "Email",
                "{\"subject\": {\"vi\": …}, \"text\": {\"vi\": …}}; {đường.dẫn} được thay bằng giá trị",
                "Subject and text; {a.path} is replaced by its value"
            ),
            StepInput.Text(
                "Each",
                InputEditor.Path,
                "Mỗi dòng một thư",
                "One email per row",
                "Đường dẫn đến các dòng; người nhận và nội dung theo từng dòng; để trống: một thư chung",
                "The list that supplies each email’s recipient and content. Leave empty to send a single email"
            ),
        ],
    };
}
