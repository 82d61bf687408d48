using Procedures.Api.Storage.Register.Imports;
using Procedures.Organisations;
using Procedures.Organisations.Matching;

namespace Procedures.Api.Application.Register.Imports;

/// <summary>The messages of imports.</summary>
internal static class ImportWords
{
    public static Text Written(ListKind kind, int written, ImportCounts counts) =>
        new(
            $"Ghi {Numbers.Format(written).Vi} {VietnameseNoun(kind)}: mới {Numbers.Format(counts.New).Vi}, "
                + $"thay đổi {Numbers.Format(counts.Changed).Vi}",
            $"Imported {Plural.Format(written, EnglishNoun(kind))}: {Numbers.Format(counts.New).En} new, "
                + $"{Numbers.Format(counts.Changed).En} changed"
        );

    public static Text Undone(ListKind kind, ImportOutcome outcome) =>
        new(
            $"Hoàn tác {Numbers.Format(outcome.TakenBack).Vi} {VietnameseNoun(kind)}, giữ lại {Numbers.Format(outcome.KeptCount).Vi}",
            $"Undid changes to {Plural.Format(outcome.TakenBack, EnglishNoun(kind))}, kept {Numbers.Format(outcome.KeptCount).En}"
        );

    public static Text FieldLabel(string field, ListKind kind) =>
        field switch
        {
            LineComparison.Name when kind == ListKind.Organisations => new("Tên", "Name"),
            LineComparison.Name => new("Họ và tên", "Name"),
            LineComparison.BirthDate => new("Ngày sinh", "Date of birth"),
            LineComparison.Sex => new("Giới tính", "Sex"),
            LineComparison.Ethnicity => new("Dân tộc", "Ethnicity"),
            LineComparison.State => new("Diện", "Status"),
            LineComparison.Cell => new("Chi bộ", "Cell"),
            LineComparison.JoinDate => new("Ngày vào Đảng", "Admitted"),
            LineComparison.DecisionDate => new("Ngày quyết định kết nạp", "Admission decision date"),
            LineComparison.OfficialDate => new("Ngày chính thức", "Full member since"),
            LineComparison.CardNumber => new("Số thẻ", "Card number"),
            LineComparison.MemberNumber => new("Số lý lịch", "Member number"),
            LineComparison.PersonalId => new("Số định danh", "Identity number"),
            LineComparison.Email => new("Thư điện tử", "Email"),
            LineComparison.Mark => new("Ghi chú sinh hoạt", "Party activities"),
            OrganisationMatching.Code => new("Mã", "Code"),
            OrganisationMatching.NameEn => new("Tên tiếng Anh", "English name"),
            OrganisationMatching.Type => new("Loại tổ chức", "Type"),
            OrganisationMatching.Kind => new("Loại hình", "Category"),
            OrganisationMatching.Area => new("Khu vực", "Area"),
            OrganisationMatching.Flags => new("Đặc điểm", "Attributes"),
            OrganisationMatching.Founded => new("Ngày thành lập", "Founded"),
            OrganisationMatching.Parent => new("Trực thuộc", "Parent organisation"),
            _ => MemberDetails.LabelOf(field),
        };

    /// <summary>A value as people write it.</summary>
    public static string? FormatValue(
        string field,
        string? value,
        OrganisationDirectory directory,
        Language language
    ) =>
        (field, value) switch
        {
            (_, null) => null,
            (LineComparison.State, _) => MemberStates.LabelOf(value).In(language),
            (LineComparison.Ethnicity, _) => Ethnicities.LabelOf(value).In(language),
            (LineComparison.Cell or OrganisationMatching.Parent, _)
                when int.TryParse(value, CultureInfo.InvariantCulture, out var id) => directory
                .LabelOf(new OrganisationId(id))
                .In(language),
            (LineComparison.Sex, "male") => language.Say("nam", "male"),
            (LineComparison.Sex, "female") => language.Say("nữ", "female"),
            (OrganisationMatching.Type, _) => OrganisationTypes.LabelOf(value).In(language),
            (OrganisationMatching.Kind, _) => OrganisationKinds.LabelOf(value).In(language),
            (OrganisationMatching.Area, "urban") => language.Say("đô thị", "urban"),
            (OrganisationMatching.Area, "rural") => language.Say("nông thôn", "rural"),
            (OrganisationMatching.Area, "mountain") => language.Say("miền núi", "mountainous"),
            (OrganisationMatching.Flags, _) => string.Join(
                ", ",
                value.Split(',').Select(flag => FlagLabel(flag, language))
            ),
            (LineComparison.Mark, _) => MarkLabel(value).In(language),
            _ => value,
        };

    private static string FlagLabel(string flag, Language language) =>
        flag switch
        {
            OrganisationFlags.EthnicMinority => language.Say("đồng bào dân tộc thiểu số", "ethnic minority"),
            OrganisationFlags.Border => language.Say("biên giới", "border"),
            OrganisationFlags.DelegatedToAdmit => language.Say("được ủy quyền kết nạp", "authorised to admit members"),
            OrganisationFlags.NoStandingCommittee => language.Say("không có ban thường vụ", "no standing committee"),
            OrganisationFlags.OnlineMeeting => language.Say("được họp trực tuyến", "may meet online"),
            OrganisationFlags.PartyGroups => language.Say("có tổ đảng", "has Party groups"),
            _ => flag,
        };

    private static Text MarkLabel(string mark) =>
        mark switch
        {
            ListedMember.Exempt => new("miễn sinh hoạt", "excused"),
            ListedMember.Suspended => new("không tính theo quy định", "not counted under the rules"),
            ListedMember.TemporaryElsewhere => new("tạm thời sinh hoạt nơi khác", "temporarily in another cell"),
            ListedMember.TemporaryHere => new("tạm thời sinh hoạt ở đây", "temporarily in this cell"),
            ListedMember.TransferPending => new("chờ chuyển sinh hoạt", "transfer pending"),
            _ => new(mark),
        };

    private static string VietnameseNoun(ListKind kind) => kind == ListKind.Members ? "đảng viên" : "tổ chức";

    private static string EnglishNoun(ListKind kind) => kind == ListKind.Members ? "member" : "organisation";
}
