using Procedures.Api.Application.Access;

namespace Procedures.Api.Host.Operation;

/// <summary>
/// Two server commands. "create-administrator" creates the first account of an empty installation. "reset-administrator" helps an
/// administrator who has lost the password.
/// </summary>
internal static class FirstAdministrator
{
    private const string Usage = "create-administrator --user-name TÊN --name \"HỌ VÀ TÊN\"";

    /// <summary>
    /// Writes the one-time password to <paramref name="output"/>, once. The exit code says whether it was done.
    /// </summary>
    public static async Task<int> CreateAdministratorAsync(
        this IServiceProvider services,
        CommandLine line,
        TextWriter output,
        TextWriter errors
    )
    {
        var userName = line.ValueOf(CommandList.UserName);
        var name = line.ValueOf(CommandList.Name);
        if (userName is null || name is null)
        {
            await errors.WriteLineAsync($"Cách dùng / usage: {Usage}");
            return 2;
        }
        var result = await services.GetRequiredService<UserCommands>().CreateFirstAdministratorAsync(userName, name);
        if (result.Refusal is { } refusal)
            return await errors.FailAsync(refusal);
        await output.WriteLineAsync(
            $"Đã tạo người quản trị {result.Account!.UserName}. Mật khẩu dùng một lần / one-time password: {result.OneTimePassword}"
        );
        return 0;
    }

    /// <summary>Writes a new one-time password for an administrator to <paramref name="output"/>, once.</summary>
    public static async Task<int> ResetAdministratorAsync(
        this IServiceProvider services,
        CommandLine line,
        TextWriter output,
        TextWriter errors
    )
    {
        var result = await services
            .GetRequiredService<UserCommands>()
            .ResetAdministratorAsync(line.ValueOf(CommandList.UserName));
        if (result.Refusal is { } refusal)
            return await errors.FailAsync(refusal);
        await output.WriteLineAsync(
            $"Người quản trị {result.Account!.UserName}. Mật khẩu dùng một lần / one-time password: {result.OneTimePassword}"
        );
        return 0;
    }
}
