using System.Collections.Frozen;

namespace Procedures.Organisations;

/// <summary>A person's state in the Party on a day. Transfer, exemption, suspension and temporary activity are marks, not states.</summary>
public static class MemberStates
{
    public const string Sympathiser = "sympathiser";
    public const string Applicant = "applicant";
    public const string Probationary = "probationary";
    public const string Official = "official";

    /// <summary>Known to the register, on no list: a former applicant taken off the list of sympathisers.</summary>
    public const string Out = "out";

    /// <summary>Counted by a Party organisation outside the province; the member may come back.</summary>
    public const string Elsewhere = "elsewhere";
    public const string StruckOffProbationary = "struck-off-probationary";
    public const string AdmissionCancelled = "admission-cancelled";
    public const string StruckOff = "struck-off";
    public const string Left = "left";
    public const string Expelled = "expelled";
    public const string Deceased = "deceased";

    /// <summary>A list filter that selects sympathisers and applicants. It is not a state.</summary>
    public const string Prospective = "prospective";

    private static readonly FrozenDictionary<string, Text> Names = new Dictionary<string, Text>
    {
        [Sympathiser] = new("Cảm tình Đảng", "Sympathiser"),
        [Applicant] = new("Người xin vào Đảng", "Applicant"),
        [Prospective] = new("Nguồn kết nạp", "Prospective member"),
        [Probationary] = new("Đảng viên dự bị", "Probationary member"),
        [Official] = new("Đảng viên chính thức", "Full member"),
        [Out] = new("Không còn trong danh sách", "No longer on the list"),
        [Elsewhere] = new("Đã chuyển đi nơi khác", "Moved out of the province"),
        [StruckOffProbationary] = new("Đã xóa tên dự bị", "Struck off during probation"),
        [AdmissionCancelled] = new("Đã hủy kết nạp", "Admission cancelled"),
        [StruckOff] = new("Đã xóa tên", "Struck off"),
        [Left] = new("Đã ra khỏi Đảng", "Resigned"),
        [Expelled] = new("Đã khai trừ", "Expelled"),
        [Deceased] = new("Từ trần", "Deceased"),
    }.ToFrozenDictionary();

    public static IEnumerable<string> All =>
        [
            Sympathiser,
            Applicant,
            Probationary,
            Official,
            Out,
            Elsewhere,
            StruckOffProbationary,
            AdmissionCancelled,
            StruckOff,
            Left,
            Expelled,
            Deceased,
        ];

    /// <summary>What a list of people can be filtered by.</summary>
    public static IEnumerable<string> Filters => [.. All, Prospective];

    public static Text LabelOf(string state) => Names.GetValueOrDefault(state) ?? new(state, state);

    public static string NameOf(string state) => LabelOf(state).Vi;

    /// <summary>
    /// Returns the state to show to a reader. A reader who may see no sanctions sees an expelled person only as no longer on a list.
    /// </summary>
    public static string Redact(string state, SanctionVisibility visibility) =>
        state == Expelled && visibility == SanctionVisibility.Nothing ? Out : state;

    /// <summary>Returns a name of the state that any reader may see, for use in refusals.</summary>
    internal static Text UnrestrictedLabelOf(string state) => LabelOf(Redact(state, SanctionVisibility.Nothing));

    /// <summary>Members who are counted in their cell's headcount.</summary>
    public static bool IsMember(string state) => state is Probationary or Official;

    /// <summary>Membership that has ended; only a restoration or a new admission leads out of it.</summary>
    public static bool HasEnded(string state) =>
        state is StruckOffProbationary or AdmissionCancelled or StruckOff or Left or Expelled or Deceased;

    /// <summary>The person has left the Party or the province, and so holds no post, seat or work here.</summary>
    public static bool HasLeft(string state) => HasEnded(state) || state == Elsewhere;
}
