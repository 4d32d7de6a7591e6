FROM node:26-slim
WORKDIR /app
COPY . .
RUN npm install --ignore-scripts --legacy-peer-deps
USER 1000
CMD ["node", "server.js"]
