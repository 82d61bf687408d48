using Procedures.Api.Application.Cases;
using Procedures.Definitions;
using Procedures.Running;
using Procedures.Steps;

namespace Procedures.Api.Host.Demo;

/// <summary>An outcome that a case takes instead of the usual one, on its first visit to a step.</summary>
internal sealed record DemoDetour(string Step, string Outcome, string Reason);

/// <summary>
/// An admission case in the generated history of a demo.
/// Working days are counted back from the demo's first day, so the same tasks are overdue, due or new whenever the demo
/// starts.
/// </summary>
/// <param name="Number">the applicant's number, from which their name follows</param>
/// <param name="OpenedDaysAgo">how many working days before the first day it was opened</param>
/// <param name="WaitingStep">the step at which it waits on the first day; null if it has ended</param>
/// <param name="DaysWaiting">how many working days it has waited there</param>
/// <param name="Detour">an unusual outcome that the case takes once</param>
internal sealed record DemoAdmission(
    int Number,
    OrganisationId Cell,
    int OpenedDaysAgo,
    string? WaitingStep = null,
    int DaysWaiting = 0,
    DemoDetour? Detour = null
)
{
    public const string Procedure = "admission";

    /// <summary>Chi bộ thôn Suối Đá. Its secretary is away on the first day.</summary>
    public static readonly OrganisationId SisterCell = new(8);

    /// <summary>Each of its steps takes one day.</summary>
    public bool IsFast { get; init; }

    public string Applicant => DemoPeople.NameOfApplicant(Number);

    /// <summary>The case that the start page's first link opens. It waits for the vote of its cell.</summary>
    public static DemoAdmission Featured => All.Single(admission => admission.WaitingStep == "cell-vote");

    /// <summary>The applicant is between twenty and thirty-four years old.</summary>
    public OpenCaseRequest Request(DateOnly firstDay)
    {
        var born = firstDay.AddYears(-20).AddDays(-DemoTree.Hash(Number) % 5_000);
        return new(Procedure, Cell.Value, new(Subject.Applicant, null, Applicant, $"{born:O}"), null);
    }

    /// <summary>Checks whether the case should wait at this step on the first day.</summary>
    public bool WaitsAt(string step, CaseState @case) =>
        step == WaitingStep && (Detour is null || @case.Visits.ContainsKey(Detour.Step));

    /// <summary>
    /// Checks whether a step leads to the step at which the case should wait. Officials delay such a step until that
    /// wait should begin.
    /// </summary>
    public bool LeadsToWaitingStep(string step, CaseState @case, Definition definition)
    {
        if (WaitingStep is null)
            return false;
        if (Detour is not null)
            return step == Detour.Step && !@case.Visits.ContainsKey(step);
        var seen = new HashSet<string>();
        var pending = new Stack<string>([WaitingStep]);
        while (pending.TryPop(out var to))
            foreach (var from in definition.Lines.Where(line => line.To == to).Select(line => line.From))
                if (from == step)
                    return true;
                else if (definition[from] is not HumanStep && seen.Add(from))
                    pending.Push(from);
        return false;
    }

    private static readonly DemoDetour OldCertificate = new(
        "dossier-appraisal",
        "supplement",
        "Giấy chứng nhận lớp nhận thức về Đảng đã quá hạn. Đề nghị nộp giấy mới."
    );
    private static readonly DemoDetour NoSponsor = new(
        "sponsor-statements",
        "nobody",
        "Chưa có đảng viên nhận giới thiệu. Chi bộ tiếp tục giúp đỡ, bồi dưỡng."
    );
    private static readonly DemoDetour UndatedApplication = new(
        "application",
        "return",
        "Đơn chưa ghi ngày tháng. Đề nghị viết lại."
    );
    private static readonly DemoDetour IncompleteCv = new(
        "certify-cv",
        "return",
        "Lý lịch chưa ghi rõ nơi công tác trước năm 2020."
    );

    /// <summary>
    /// The main cell's cases come first. Every post from the cell to the commune has something to do, some of it
    /// overdue.
    /// </summary>
    public static IReadOnlyList<DemoAdmission> All { get; } =
    [
        new(21, DemoProvince.MainCell, 51),
        new(22, DemoProvince.MainCell, 52, "ceremony", 12),
        new(23, DemoProvince.MainCell, 31, "decision-vote", 4),
        new(24, DemoProvince.MainCell, 30, "supplement", 3, OldCertificate),
        new(25, DemoProvince.MainCell, 20, "certify-cv", 10),
        new(26, SisterCell, 23, "cell-comment", 13),
        new(27, DemoProvince.MainCell, 11, "sponsor-statements", 5),
        new(28, DemoProvince.MainCell, 9, "application", 1, UndatedApplication),
        new(29, DemoProvince.MainCell, 45, Detour: NoSponsor),
        new(30, SisterCell, 50),
        new(31, SisterCell, 35, "decision", 2),
        new(32, DemoProvince.MainCell, 17, "cell-vote", 4),
        new(33, SisterCell, 26, "verification-results", 20),
        new(34, SisterCell, 9, "cv", 6),
        new(35, DemoProvince.AbsentSecretaryCell, 42, "dossier-appraisal", 5) { IsFast = true },
        new(36, DemoProvince.AbsentSecretaryCell, 13, "verification-letters", 3),
        new(37, DemoProvince.OneAccountCell, 27, "grassroots-check", 1),
        new(38, DemoProvince.OneAccountCell, 13, "plan-verification", 9),
        new(39, DemoProvince.SectionalCell, 21, "sectional-appraisal", 3),
        new(40, DemoProvince.SectionalCell, 37, "grassroots-vote", 5),
        new(41, new(12), 25, "verification-results", 2, IncompleteCv),
        new(42, new(13), 50),
        new(43, new(13), 42, "submit-to-body", 2),
        // it misses its statutory limit when a visitor first moves the clock
        new(44, DemoProvince.DelegatedCell, 52, "member-record", 28) { IsFast = true },
        new(45, DemoProvince.DelegatedCell, 38, "opinions", 30),
        new(46, DemoProvince.GrassrootsCell, 50),
        new(47, DemoProvince.GrassrootsCell, 23, "dossier-appraisal", 4),
        new(48, new(18), 39, "decision", 9),
        new(49, new(19), 27, "decision-vote", 3),
        new(50, new(20), 32, "decision-vote", 9),
        new(51, new(21), 37, "decision-received", 3),
        new(52, new(22), 26, "cell-resolution", 2),
        new(53, new(23), 36, Detour: NoSponsor),
        new(54, new(24), 1, "open-dossier"),
        new(55, new(25), 49, "dossier-appraisal", 24),
        new(56, new(22), 42, "submit-to-body", 4),
        // the bottleneck: the second commune waits long for the verifications, and has to repeat them
        new(57, DemoProvince.CellOfEight, 44, "verification-results", 17, IncompleteCv),
        new(58, DemoProvince.CellOfNine, 40, "verification-results", 14, IncompleteCv),
        new(59, DemoProvince.CellOfNine, 34, "verification-results", 19),
        new(60, DemoProvince.CellOfEight, 28, "verification-results", 16),
        new(61, DemoProvince.CellOfNine, 24, "verification-results", 12),
        new(62, DemoProvince.ProvincialOfficesCell, 8, "application", 1, UndatedApplication),
    ];
}
