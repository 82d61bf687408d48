using Procedures.Organisations;
using Procedures.Steps;

namespace Procedures.Running;

/// <summary>The body that is to meet at a step has no members in the register on the day of the meeting.</summary>
/// <param name="Sentence">names the body, the day, and who can enter its members</param>
internal sealed record EmptyBody(Seat Seat, Text Sentence)
{
    /// <summary>Null if the step has no body with seats, or if that body has members.</summary>
    internal static EmptyBody? FindForStep(StepContext context) => StepContext.Try(() => Find(context), out _);

    private static EmptyBody? Find(StepContext context)
    {
        if (context.Step.IsOutside || context.Step.Seat(context) is not { Body: not Bodies.CellMeeting } seat)
            return null;
        var directory = context.Facts.Organisations;
        if (!directory.Body(seat.Organisation, seat.Body, context.On).IsEmpty)
            return null;

        var officers = RegisterRights.FindProposalRecipients(
            seat.Organisation,
            context.Concerned ?? default,
            directory,
            context.Today
        );
        var names = string.Join(", ", officers.Order().Select(officer => directory.NameOf(officer)));
        Text who = names is ""
            ? new("quản trị viên", "An administrator")
            : new($"đồng chí {names} hoặc quản trị viên", $"{names} or an administrator");
        var vi = $"{directory.Bodies.NameOf(seat.Body)} {directory.NameOf(seat.Organisation)}";
        var en = $"{directory.Bodies.LabelOf(seat.Body).En}, {directory.LabelOf(seat.Organisation).En}";
        return new(
            seat,
            new(
                $"Sổ chưa ghi ủy viên nào của {vi} vào ngày {context.On.Print()}. Đề nghị {who.Vi} ghi danh sách ủy viên, rồi làm tiếp bước này.",
                $"{en}: the register lists no members on {context.On.Print()}. {who.En} must add them before "
                    + "you can continue."
            )
        );
    }
}
