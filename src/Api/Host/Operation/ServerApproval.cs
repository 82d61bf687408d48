using Procedures.Api.Application.Access;
using Procedures.Api.Application.Access.Approvals;
using Procedures.Api.Application.Shared.Viewing;

namespace Procedures.Api.Host.Operation;

/// <summary>The commands "approve-request" and "confirm-account": the server's operator is the second person when no approver is left.</summary>
internal static class ServerApproval
{
    public static async Task<int> ApproveRequestAsync(
        this IServiceProvider services,
        CommandLine line,
        TextWriter output,
        TextWriter errors
    )
    {
        var hasNumber = int.TryParse(line.ValueOf(CommandList.Number), CultureInfo.InvariantCulture, out var number);
        if (!hasNumber || line.ValueOf(CommandList.Reason) is not { } reason)
        {
            await errors.WriteLineAsync("Cách dùng / usage: approve-request --number SỐ --reason \"LÝ DO\"");
            return 2;
        }
        var result = await services.GetRequiredService<RequestCommands>().ApproveAtServerAsync(number, reason);
        if (result.Refusal is { } refusal)
            return await errors.FailAsync(refusal);
        await output.WriteLineAsync($"Đã duyệt đề nghị số {number}. / Request {number} is approved.");
        foreach (var account in result.Accounts?.People.Where(account => account.Password is not null) ?? [])
            await output.WriteLineAsync(
                $"{account.UserName}. Mật khẩu dùng một lần / one-time password: {account.Password}"
            );
        return 0;
    }

    public static async Task<int> ConfirmAccountAsync(
        this IServiceProvider services,
        CommandLine line,
        TextWriter output,
        TextWriter errors
    )
    {
        var userName = line.ValueOf(CommandList.UserName);
        var code = line.ValueOf(CommandList.Code);
        if (userName is null || code is null)
        {
            await errors.WriteLineAsync("Cách dùng / usage: confirm-account --user-name TÊN --code MÃ");
            return 2;
        }
        var server = new ActingUser(null, "", Administrator: true);
        if (
            await services.GetRequiredService<AccountConfirmations>().ConfirmAsync(server, userName, code) is
            { } refusal
        )
            return await errors.FailAsync(refusal);
        await output.WriteLineAsync($"Đã xác nhận tài khoản {userName}. / The account {userName} is confirmed.");
        return 0;
    }
}
