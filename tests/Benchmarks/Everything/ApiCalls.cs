using System.Net.Http.Json;
using System.Text.Json;

namespace Procedures.Benchmarks.Everything;

/// <summary>Short calls of the API. Each throws on a refusal, and returns the JSON answer if there is one.</summary>
internal static class ApiCalls
{
    extension(HttpClient client)
    {
        public Task<JsonElement> ReadAsync(string address) => client.CallAsync(HttpMethod.Get, address, content: null);

        public Task<JsonElement> SubmitAsync(string address, object body) =>
            client.CallAsync(HttpMethod.Post, address, JsonContent.Create(body));

        public Task<JsonElement> UploadAsync(string address, byte[] file) =>
            client.CallAsync(
                HttpMethod.Post,
                address,
                new ByteArrayContent(file) { Headers = { ContentType = new("application/octet-stream") } }
            );

        /// <summary>Uploads a list of members, and waits for its preview.</summary>
        public async Task<JsonElement> PreviewMembersAsync(byte[] file)
        {
            var import = await client.UploadAsync("/api/imports?kind=members&name=ds.csv", file);
            while (import.Text("state") is "reading")
                import = await client.ReadSoonAsync($"/api/imports/{import.Text("number")}");
            return import.Text("state") is "read"
                ? import
                : throw new HttpRequestException($"The import is {import.Text("state")}.");
        }

        /// <summary>Uploads a regulation, and waits for its comparison with the rules.</summary>
        public async Task<JsonElement> CompareRegulationAsync(byte[] file, int number)
        {
            var details = $"number={number}-QĐ/MAU&date=2025-12-01&firstDay=2026-01-01&type=Quy định&issuer=Ban Mẫu";
            var text = await client.UploadAsync($"/api/regulations?{details}&replaces=294-QĐ/TW, 26-5-2025", file);
            var id = text.Text("id");
            while (text.Text("state") is "reading")
                text = (await client.ReadSoonAsync("/api/regulations")).EnumerateArray().Single(IsUploaded);
            if (text.Text("state") is not "ready")
                throw new HttpRequestException(text.ToString());
            await client.ReadAsync($"/api/regulations/{id}");
            return text;

            bool IsUploaded(JsonElement listed) => listed.Text("id") == id;
        }

        public async Task<JsonElement> CallAsync(HttpMethod method, string address, HttpContent? content)
        {
            // with a known length, a body that is too large gets an answer instead of a broken connection
            await (content?.LoadIntoBufferAsync() ?? Task.CompletedTask);
            using var request = new HttpRequestMessage(method, address) { Content = content };
            using var response = await client.SendAsync(request);
            if (!response.IsSuccessStatusCode)
                throw new HttpRequestException(
                    $"{request.RequestUri} answers {(int)response.StatusCode}: {await response.Content.ReadAsStringAsync()}",
                    inner: null,
                    response.StatusCode
                );
            return response.Content.Headers.ContentType?.MediaType is "application/json"
                ? await response.Content.ReadFromJsonAsync<JsonElement>()
                : default;
        }

        private async Task<JsonElement> ReadSoonAsync(string address)
        {
            await Task.Delay(TimeSpan.FromMilliseconds(20));
            return await client.ReadAsync(address);
        }
    }

    public static string Text(this JsonElement json, string property) => json.GetProperty(property).ToString();
}
